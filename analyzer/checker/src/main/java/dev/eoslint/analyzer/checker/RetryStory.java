package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.model.Counterexample.Kind.ACTION;
import static dev.eoslint.analyzer.model.Counterexample.Kind.FAULT;
import static dev.eoslint.analyzer.model.Counterexample.Kind.HARM;
import static dev.eoslint.analyzer.model.Counterexample.Kind.RECOVERY;

import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Writes the counterexample of a {@link Divergence}. */
final class RetryStory {

  private RetryStory() {}

  static Counterexample of(Divergence divergence, Redelivery runs) {
    CallNames names = new CallNames();
    History first = new History(runs.first().events());
    Set<Step> done = History.counts(first.events(), 1).keySet();
    Site arrival = first.at(first.next(-1, History.is(RunEvent.Kind.DELIVERED))).site();
    String mark =
        done.stream()
            .filter(step -> step.site().equals(divergence.mark()))
            .findFirst()
            .map(names::of)
            .orElse("the write");
    String reaction =
        switch (divergence.kind()) {
          case THROWS, FAILS -> "the processing throws";
          case SKIPS_SEND -> "the record is skipped as a duplicate";
          case OTHER_OUTCOME, OTHER_WRITE -> "another outcome is sent";
        };
    Step send = divergence.call();
    List<Counterexample.Step> steps =
        new ArrayList<>(
            List.of(
                new Counterexample.Step(ACTION, arrival, "the record arrives"),
                new Counterexample.Step(ACTION, divergence.mark(), mark + " takes effect"),
                new Counterexample.Step(FAULT, arrival, "the Kafka transaction aborts"),
                new Counterexample.Step(RECOVERY, arrival, "the record arrives again"),
                new Counterexample.Step(
                    ACTION,
                    divergence.check().site(),
                    names.of(divergence.check())
                        + " meets what the first attempt has stored, so "
                        + reaction),
                new Counterexample.Step(
                    HARM,
                    send.site(),
                    names.of(send)
                        + (!done.contains(send)
                            ? " takes effect for a record that has succeeded"
                            : divergence.kind() == Divergence.Kind.OTHER_OUTCOME
                                ? " never takes effect with its first content"
                                : " never takes effect"))));
    History.counts(runs.retry().events(), 1).keySet().stream()
        .filter(step ->
            step.action() instanceof Step.Send && !done.contains(step) && !step.equals(send))
        .findFirst()
        .ifPresent(other ->
            steps.add(
                steps.size() - 1,
                new Counterexample.Step(ACTION, other.site(), names.of(other) + " runs instead")));
    return new Counterexample(steps);
  }
}
