package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A rule that reports calls on a producer after an error that only allows to close it was caught.
 *
 * <p>Source: {@code TransactionManager.maybeFailWithError}: in {@code FATAL_ERROR} every call
 * throws.
 */
@RuleInfo(
    name = "producer-reused-after-fatal-error",
    title = "Producer reused after a fatal error",
    since = "0.1.0",
    severity = Severity.ERROR,
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "errors"})
@Needs
public final class ProducerReusedAfterFatalError implements Rule {

  private static final Set<String> CATCH_ALL =
      Set.of("Throwable", "Exception", "RuntimeException", "KafkaException", "ApiException");

  private static final String STOP =
      "leave the loop, or shut the application down if requests or a timer call this code again.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (ProducerCall call : application.protocol().calls()) {
      if (call.kind() != ProducerCall.Kind.ABORT) {
        for (ProducerState.Failed failed : call.before(ProducerState.Failed.class)) {
          failed
              .caught()
              .filter(caught -> failed.abort().isEmpty() && isFatal(caught, application))
              .map(caught -> problem(call, caught).withProof(call.proofOf(failed)))
              .ifPresent(problems::add);
        }
      }
      if (uses(call)) {
        for (ProducerState.Closed closed : call.before(ProducerState.Closed.class)) {
          closed
              .after()
              .filter(caught -> isFatal(caught, application))
              .map(caught -> closed(call, caught).withProof(call.proofOf(closed)))
              .ifPresent(problems::add);
        }
      }
    }
    return problems;
  }

  /** What follows in the same handlers to end the transaction is no way to go on. */
  private static boolean uses(ProducerCall call) {
    return call.kind() != ProducerCall.Kind.ABORT && call.kind() != ProducerCall.Kind.COMMIT;
  }

  private static boolean isFatal(ProducerState.Caught caught, KafkaApplication application) {
    return !CATCH_ALL.contains(caught.simpleName()) && FatalErrors.isFatal(caught, application);
  }

  private static Problem closed(ProducerCall call, ProducerState.Caught caught) {
    return Problem.at(
            call.site(),
            "%s() is called on a producer that was closed after %s."
                .formatted(call.kind().method(), caught.simpleName()))
        .withWhy("Every call on a closed producer throws.")
        .withFix("After closing the producer, " + STOP)
        .withRelated(caught.handler(), "catches the fatal error and continues")
        .withPath(call.path());
  }

  private static Problem problem(ProducerCall call, ProducerState.Caught caught) {
    return Problem.at(
            call.site(),
            "%s() is called on the same producer after %s."
                .formatted(call.kind().method(), caught.simpleName()))
        .withWhy("The error is fatal: every later call on this producer throws.")
        .withFix("In the catch block, close the producer and " + STOP)
        .withRelated(caught.handler(), "catches the fatal error and continues")
        .withPath(call.path());
  }
}
