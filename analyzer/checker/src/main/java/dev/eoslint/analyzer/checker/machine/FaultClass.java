package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import java.util.List;
import java.util.Optional;

/**
 * An equivalence class of injected faults: the failures of consecutive calls that the code has no
 * means to tell apart, as those of the writes of a data layer. To save runs, the model checker
 * tries only the first and the last of a large class if the code reacts to both alike.
 *
 * @param section see {@link Machine#startSection}
 */
record FaultClass(
    Fault.Kind kind,
    String exception,
    int records,
    boolean ofRead,
    boolean guessed,
    SimulatedThread thread,
    List<Transaction> transactions,
    int section) {

  /** A send, a commit and a reactive call each have their own way to fail, and so no class. */
  static Optional<FaultClass> of(Fault fault, SimulatedThread thread, int section) {
    Step step = fault.step();
    return step == null || !isPlainCall(step) || fault.kind() == Fault.Kind.ERROR_STATUS
        ? Optional.empty()
        : Optional.of(
            new FaultClass(
                fault.kind(),
                fault.detail(),
                fault.records(),
                fault.isOfRead(),
                fault.isGuess(),
                thread,
                List.copyOf(thread.transactions),
                section));
  }

  static boolean isPlainCall(Step step) {
    return !step.lazy()
        && (step.action() instanceof Step.Access
            || step.action() instanceof Step.Unseen
            || step.action() instanceof Step.Parse);
  }
}
