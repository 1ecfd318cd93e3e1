package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.verdicts.Steps;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What became of the records of a pipeline that crashed once at each of its steps. Each record is
 * named after the step at which it crashed.
 */
record CrashOutcome(List<String> lost, List<String> duplicated) {

  private static final String NO_CRASH = "no crash";

  /**
   * Crashes a pipeline at every step that a first, undisturbed record passes.
   *
   * @param feed writes a record to the input, and returns when the pipeline, restarted if need be,
   *     has committed its offset and is idle
   * @param results returns the records that have arrived
   */
  static CrashOutcome of(Steps steps, Consumer<String> feed, Supplier<List<String>> results) {
    feed.accept(NO_CRASH);
    List<String> records = steps.reached();
    records.forEach(feed);
    assertThat(steps.crashed()).isNotEmpty().isEqualTo(records);
    List<String> arrived = results.get();
    assertThat(arrived).containsOnlyOnce(NO_CRASH);
    return new CrashOutcome(
        records.stream().filter(record -> !arrived.contains(record)).toList(),
        records.stream().filter(record -> Collections.frequency(arrived, record) > 1).toList());
  }

  /** Confirms that the crashes did all the harm that the verdict allows, and no other. */
  void confirm(ProvenVerdict verdict) {
    assertThat(!lost.isEmpty()).as("%s", this).isEqualTo(verdict.loses());
    assertThat(!duplicated.isEmpty()).as("%s", this).isEqualTo(verdict.duplicates());
  }
}
