package dev.eoslint.analyzer.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.SourceText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DotEnvReaderTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "\nA=x y\n",
        "# note\r\nA=x y\r\n",
        "B\n\texport A = \"x y\" # note",
        "set -a\nA='x y'",
        "\nA=x y\t# note"
      })
  void readsTheUsualSpellings(String text) {
    ConfigFile file = read(text);
    ConfigEntry entry = file.documents().get(0).find("A").orElseThrow();
    assertThat(entry.value()).isEqualTo("x y");
    assertThat(entry.site().startLine()).isEqualTo(2);
    assertThat(file.notices()).isEmpty();
  }

  @Test
  void readsAQuotedValueOfSeveralLines() {
    assertThat(read("A=\"x\nB=y\"\nC=").documents().get(0).entries())
        .extracting(ConfigEntry::value)
        .containsExactly("x\nB=y", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"not a variable", "B=\"open"})
  void reportsABadLineAndReadsTheOthers(String line) {
    ConfigFile file = read("A=x\n" + line + "\nC=y");
    assertThat(file.notices()).extracting(notice -> notice.site().startLine()).containsExactly(2);
    assertThat(file.documents().get(0).entries())
        .extracting(ConfigEntry::key)
        .containsExactly("A", "C");
  }

  @Test
  void refusesALargeFile() {
    assertThat(read("A=x\n".repeat(1_000_000)).refusals()).hasSize(1);
  }

  private static ConfigFile read(String text) {
    return ConfigReaders.dotEnv().read(new SourceText(".env", text));
  }
}
