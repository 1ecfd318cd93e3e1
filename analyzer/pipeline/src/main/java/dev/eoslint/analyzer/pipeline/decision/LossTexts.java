package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.CauseTexts;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the sentences with which {@code eoslint why} explains a loss: its cause, the affected call
 * and what is assumed. Unlike {@link CauseTexts}, these sentences are in no committed pipeline map,
 * so they can name lines.
 */
record LossTexts(FlowCode code) {

  /** Returns what goes wrong, to which call, and under which assumption. */
  String ofReported(Loss loss) {
    return Stream.of(cause(loss.violation()), affectedCall(loss), loss.assumption())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** Returns what a container does with a failed record, and what eoslint makes of that. */
  String ofErrorHandler(Site handler) {
    return failureAt(handler)
        .filter(claim ->
            claim.fact() == Claim.Failure.SKIPPED
                || claim.fact() == Claim.Failure.RETRIED_THEN_SKIPPED)
        .map(claim ->
            claim.text()
                + (claim.fact() == Claim.Failure.RETRIED_THEN_SKIPPED
                    ? " eoslint assumes that one of the attempts succeeds."
                    : ""))
        .orElse(
            "eoslint cannot tell whether the error handler keeps every record that it gives up on.");
  }

  private Optional<Claim> failureAt(Site handler) {
    return code.flow().claims().stream()
        .filter(claim -> claim.fact() instanceof Claim.Failure && claim.site().equals(handler))
        .max(Comparator.comparing(claim -> (Claim.Failure) claim.fact()));
  }

  private static String affectedCall(Loss loss) {
    Step step = loss.step();
    return step.action() instanceof Step.Marker || step.site().equals(loss.site())
        ? ""
        : "This affects %s at %s.".formatted(step.name(), step.site().briefly());
  }

  /** The sentences of a verdict leave out the retries that come before a record is skipped. */
  private String cause(Violation violation) {
    return switch (violation.cause()) {
      case RETRIES_EXHAUSTED -> "After the last retry fails, the record is skipped.";
      case DROPPED -> "When the error handler gives up on a failed record, the record is skipped.";
      default ->
          code.onlyProduces()
              ? CauseTexts.describeForSender(violation)
              : CauseTexts.describe(violation);
    };
  }
}
