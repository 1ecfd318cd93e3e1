package dev.eoslint.analyzer.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.SourceText;
import org.junit.jupiter.api.Test;

final class ReadBudgetTest {

  @Test
  void refusesALargeFile() {
    String text = "#".repeat(ReadBudget.MAX_LENGTH + 1);

    assertRefused(ConfigReaders.yaml(), text, "larger than 3 MiB");
    assertRefused(ConfigReaders.properties(), text, "larger than 3 MiB");
  }

  @Test
  void refusesTooManyEntries() {
    assertRefused(ConfigReaders.properties(), "a\n".repeat(100_001), "200000 keys and values");
    assertRefused(
        ConfigReaders.json(), "[" + "1,".repeat(200_000) + "1]", "200000 keys and values");
  }

  @Test
  void countsAliasesOverAllDocuments() {
    String document = "---\na: &a [" + "1,".repeat(100) + "]\nb: [" + "*a,".repeat(100) + "]\n";

    assertRefused(ConfigReaders.yaml(), document.repeat(20), "200000 keys and values");
  }

  @Test
  void refusesKeysThatGrowWhenFlattened() {
    assertRefused(
        ConfigReaders.yaml(),
        "k".repeat(1_000) + ": [" + "1,".repeat(17_000) + "]",
        "expands to more than 16 MiB");
  }

  private static void assertRefused(ConfigReader reader, String text, String limit) {
    ConfigFile file = reader.read(new SourceText("big", text));

    assertThat(file.complete()).isFalse();
    assertThat(file.documents()).isEmpty();
    assertThat(file.notices()).singleElement().asString().contains("big", limit);
  }
}
