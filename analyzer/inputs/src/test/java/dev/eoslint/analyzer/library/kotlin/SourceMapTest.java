package dev.eoslint.analyzer.library.kotlin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SourceMapTest {
  private static final String OWN = "shop/Orders.kt";
  private static final SourceMap MAP =
      new SourceMap(
          """
          SMAP
          Orders.kt
          Kotlin
          *S Kotlin
          *F
          + 1 Orders.kt
          shop/Orders
          + 2 Retry.kt
          shop/util/RetryKt
          *L
          1#1,30:1
          7#2,4:31
          *S KotlinDebug
          *F
          + 1 Orders.kt
          shop/Orders
          *L
          12#1:31,4
          *E
          """);

  @Test
  void anInlinedLineHasItsOwnPlaceAndThatOfTheCall() {
    assertThat(MAP.originOf(33, OWN)).contains(new Origin("shop/util/Retry.kt", 9, 12));
  }

  @Test
  void otherLinesStayAsTheyAre() {
    assertThat(MAP.originOf(12, OWN)).contains(new Origin("", 12, 12));
    assertThat(new SourceMap(null).originOf(12, OWN)).contains(new Origin("", 12, 12));
  }

  @Test
  void aLineOfAnotherFileHasNoPlace() {
    assertThat(MAP.originOf(12, "shop/Other.kt")).isEmpty();
  }
}
