package dev.eoslint.analyzer.engine.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CompositeSemanticsTest {
  private final LibrarySemantics general = call -> Optional.empty();
  private final ThirdPartySemantics thirdParty = call -> Optional.empty();
  private final CompositeSemantics all =
      new CompositeSemantics(List.of(new CompositeSemantics(List.of(thirdParty)), general));

  @Test
  void aCallOnTheJdkSkipsTheSemanticsOfOtherLibraries() {
    assertThat(all.partsFor("java.util.List", "add")).containsExactly(general);
  }

  @Test
  void aCallOnAnUnknownTypeGoesToAllPartsInOrder() {
    assertThat(all.partsFor("", "add")).containsExactly(thirdParty, general);
  }

  @Test
  void thePartsAreSelectedOnceForEachMethod() {
    assertThat(all.partsFor("shop.Client", "post")).isSameAs(all.partsFor("shop.Client", "post"));
  }
}
