package dev.eoslint.analyzer.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AskedPlaceTest {

  @ParameterizedTest
  @ValueSource(strings = {":27", ":27:31", ":[27,31]"})
  void readsAPositionAsTheLogsPrintIt(String position) {
    assertThat(AskedPlace.parse("C:/shop/Relay.java" + position))
        .isEqualTo(new AskedPlace("C:/shop/Relay.java", OptionalInt.of(27)));
  }
}
