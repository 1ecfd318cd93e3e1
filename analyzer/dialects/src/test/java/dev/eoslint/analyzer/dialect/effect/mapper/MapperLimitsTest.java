package dev.eoslint.analyzer.dialect.effect.mapper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class MapperLimitsTest {

  @Test
  void refusesALargeFile() {
    assertRefused(" ".repeat(1 << 20), "larger than 1 MiB");
  }

  @Test
  void refusesDeepNesting() {
    assertRefused("<if>".repeat(100) + "</if>".repeat(100), "more than 50 deep");
  }

  @Test
  void refusesIncludesThatMultiply() {
    String includes = "<include refid='a'/>".repeat(20);
    assertRefused(
        "<sql id='a'>%s%s</sql><update id='b'>%2$s</update>".formatted("x".repeat(500), includes),
        "expands to more than 16 MiB");
  }

  private static void assertRefused(String elements, String limit) {
    assertThatThrownBy(() -> MapperFile.parse("<mapper namespace='A'>" + elements + "</mapper>"))
        .isInstanceOf(MapperLimitException.class)
        .hasMessageContaining(limit);
  }
}
