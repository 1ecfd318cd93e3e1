package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * Grants a problem of a protocol rule its severity. The rule says what the problem costs, and only
 * a complete {@link Proof} makes that count. Any other gets the evidence class {@code unproven}.
 */
final class ProofGate {
  private ProofGate() {}

  /** Only rules that list the class are judged; an error on a setting rests on its value. */
  static List<Problem> admit(List<Problem> problems, Rule rule) {
    RuleInfo info = rule.getClass().getAnnotation(RuleInfo.class);
    return info != null && List.of(info.evidence()).contains(EvidenceClass.UNPROVEN)
        ? problems.stream().flatMap(problem -> admit(problem, info).stream()).toList()
        : problems;
  }

  private static Optional<Problem> admit(Problem problem, RuleInfo rule) {
    Severity cost = problem.severity().orElse(rule.severity());
    Proof proof =
        problem.proof().orElse(cost == Severity.ERROR ? Proof.UNKNOWN_PATH : Proof.COMPLETE);
    if (proof == Proof.REFUTED) {
      return Optional.empty();
    } else if (proof.isComplete() || cost == Severity.INFO) {
      return Optional.of(problem);
    }
    return Optional.of(
        problem
            .withSeverity(Severity.WARNING)
            .withEvidence(EvidenceClass.UNPROVEN)
            .withWhy((problem.why() + " This is not proven: " + whatIsMissing(proof)).strip()));
  }

  private static String whatIsMissing(Proof proof) {
    return switch (proof) {
      case UNKNOWN_START -> "other code may have used the producer before.";
      case SEVERAL_FAILURES -> "it takes more than one failure.";
      case UNKNOWN_FAILURE -> "it takes an exception from a call that is not known to throw.";
      case UNKNOWN_PATH -> "a condition may rule it out.";
      case EARLIER_MISTAKE -> "an earlier call may fail first.";
      case UNKNOWN_THREADS -> "the threads may take turns.";
      case UNKNOWN_LIFETIME -> "the producers may never be in use at the same time.";
      case OTHER_CODE -> "other code may use or close the producer in between.";
      case UNSEEN_CODE -> "some of the code that matters could not be checked.";
      case COMPLETE, REFUTED -> throw new IllegalArgumentException(proof + " lacks nothing.");
    };
  }
}
