package dev.eoslint.stores;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Compares what eoslint says of generated listeners with what they were seen to do. */
record Agreement(List<Row> rows) {

  /** One listener. */
  record Row(Combination choices, Harm harm, Assessment assessment) {

    @Override
    public String toString() {
      return choices + " " + harm + " " + assessment + "\n";
    }
  }

  static Agreement with(Map<Combination, Harm> observed, Path folder) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (Map.Entry<Combination, Harm> each : observed.entrySet()) {
      Path own = Files.createTempDirectory(folder, "listener");
      rows.add(new Row(each.getKey(), each.getValue(), Assessment.of(each.getKey(), own)));
    }
    return new Agreement(rows);
  }

  /** Prints the figures, and fails if one misses its mark. */
  void check() {
    int harmful = count(Agreement::isHarmful);
    int harmless = count(row -> row.harm == Harm.NONE);
    List<Row> cleared =
        where(row ->
            row.harm != Harm.NONE
                && (row.assessment.passes() || row.assessment.rulesOut(row.harm)));
    List<Row> missed = where(Agreement::isMissed);
    List<Row> refused = where(Agreement::isRefused);
    System.out.printf(
        "Of %s listeners, %s do harm when Kafka's commit fails or always, %s only after a crash, and %s none.%n"
            + "Harm that is passed or ruled out: %s. Harmful and red: %s. Harmless and green with failOnUnchecked: %s.%n",
        rows.size(),
        harmful,
        rows.size() - harmful - harmless,
        harmless,
        cleared.size(),
        harmful - missed.size(),
        harmless - refused.size());
    assertSoftly(all -> {
      all.assertThat(cleared).as("harm that is passed or ruled out").isEmpty();
      all.assertThat(missed)
          .as("harm that passes the default gate")
          .hasSizeLessThanOrEqualTo(harmful / 10);
      all.assertThat(refused)
          .as("harmless listeners that fail with failOnUnchecked")
          .hasSizeLessThanOrEqualTo(harmless / 20);
    });
  }

  /** Returns the listeners whose gate is not as their harm asks, within the marks or not. */
  List<String> disagreements() {
    return where(row -> isMissed(row) || isRefused(row)).stream()
        .map(row -> row.choices.toString())
        .toList();
  }

  private static boolean isMissed(Row row) {
    return isHarmful(row) && row.assessment.warnings().isEmpty();
  }

  private static boolean isRefused(Row row) {
    return row.harm == Harm.NONE && !row.assessment.passes();
  }

  private static boolean isHarmful(Row row) {
    return row.harm != Harm.NONE && row.harm != Harm.AFTER_CRASH;
  }

  private int count(Predicate<Row> test) {
    return where(test).size();
  }

  private List<Row> where(Predicate<Row> test) {
    return rows.stream().filter(test).toList();
  }
}
