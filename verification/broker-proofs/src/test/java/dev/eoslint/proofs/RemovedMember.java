package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CommitFailedException;

/**
 * A member that is removed from its group while it holds two records, which another member relays
 * in its place.
 *
 * @param broker where they read and write
 * @param proof their program and its rule
 */
record RemovedMember(Broker broker, Proof proof) {

  /**
   * Shows that the broker lets the wrong program commit all the same, and refuses the repaired one.
   *
   * @param wrong makes a start of the wrong program for an instance
   * @param repaired makes a start of the repaired program for an instance
   */
  void show(Function<String, Run> wrong, Function<String, Run> repaired) {
    Stage unfenced = stage("wrong");
    relay(unfenced, wrong);
    Stage fenced = stage("repaired");
    Throwable refusal = catchThrowable(() -> relay(fenced, repaired));

    List<String> doubled = unfenced.output().committed();
    List<String> once = fenced.output().committed();
    assertThat(doubled).containsExactly("o1", "o2", "o1", "o2");
    assertThat(refusal).isInstanceOf(CommitFailedException.class);
    assertThat(once).containsExactly("o1", "o2");
    proof.observed(
        "a consumer was removed from its group while it held two records, and another one took them over; the first could still commit its transaction, so both records were written twice",
        "the removed consumer's transaction failed with a `%s`, and each record was written once"
            .formatted(Text.of(refusal)));
  }

  private Stage stage(String program) {
    return Stage.of(broker, proof.rule() + "." + program, "o1", "o2");
  }

  private static void relay(Stage stage, Function<String, Run> program) {
    Conversion replaced = stage.replacedAt("o1", program.apply("second"), 2);
    program.apply("first").on(stage, replaced, stage.before(2));
  }
}
