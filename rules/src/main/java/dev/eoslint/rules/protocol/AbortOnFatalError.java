package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports aborts of a producer that failed for good.
 *
 * <p>Source: {@code TransactionManager.beginAbort} and {@code maybeFailWithError}, which throw the
 * fatal error again; the class documentation of {@code KafkaProducer}.
 */
@RuleInfo(
    name = "abort-on-fatal-error",
    title = "Abort after a fatal error",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "the abort's exception is swallowed and the loop reuses the producer",
    evidence = {EvidenceClass.FAILING_ABORT, EvidenceClass.UNPROVEN},
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "errors"})
@Needs
public final class AbortOnFatalError implements Rule {

  private static final String REMOVE_ABORT =
      "Remove the abort from this handler; close the producer and stop.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (ProducerCall call : application.protocol().calls()) {
      call.before(ProducerState.Failed.class).stream()
          .filter(ProducerState.Failed::swallowed)
          .filter(failed -> isFatal(failed, application))
          .forEach(failed ->
              failed.abort().ifPresent(abort -> problems.add(swallowed(abort, failed, call))));
    }
    // An abort in a 'finally' block hides the error as well, but is no answer to it.
    application.protocol().unclosed().stream()
        .filter(failed -> isFatal(failed, application))
        .forEach(failed -> failed.abort().ifPresent(abort -> problems.add(problem(abort, failed))));
    return problems;
  }

  private static boolean isFatal(ProducerState.Failed failed, KafkaApplication application) {
    return failed.caught().filter(caught -> FatalErrors.isFatal(caught, application)).isPresent();
  }

  private static Problem problem(Site abort, ProducerState.Failed failed) {
    Problem problem =
        withHandler(
            Problem.at(
                    abort,
                    "abortTransaction() is called even if the producer was fenced%s."
                        .formatted(handlerName(failed)))
                .withWhy(
                    "The abort throws too, which hides the original error, and the producer is"
                        + " never closed."),
            failed);
    // In a catch-all, the abort is right for most failures. In a handler of fatal errors it never
    // is.
    return catchesOnlyFatal(failed)
        ? problem
            .withWhy("The abort throws too, which skips the rest of the handler.")
            .withFix(REMOVE_ABORT)
        : problem.withFix(FatalErrors.CATCH_AND_STOP).withEvidence(EvidenceClass.FAILING_ABORT);
  }

  private static Problem swallowed(Site abort, ProducerState.Failed failed, ProducerCall next) {
    return withHandler(
        Problem.at(
                abort,
                "abortTransaction() fails on a fenced producer%s, and the failure is ignored."
                    .formatted(handlerName(failed)))
            .withWhy("The loop continues with a producer on which every call fails.")
            .withFix(catchesOnlyFatal(failed) ? REMOVE_ABORT : FatalErrors.CATCH_AND_STOP)
            .withRelated(next.site(), "reuses the producer")
            .withSeverity(Severity.ERROR)
            .withProof(next.proofOf(failed)),
        failed);
  }

  private static String handlerName(ProducerState.Failed failed) {
    return failed
        .caught()
        .map(caught -> " (%s is caught)".formatted(caught.simpleName()))
        .orElse("");
  }

  private static Problem withHandler(Problem problem, ProducerState.Failed failed) {
    return failed
        .caught()
        .map(caught -> problem.withRelated(caught.handler(), "the handler"))
        .orElse(problem);
  }

  private static boolean catchesOnlyFatal(ProducerState.Failed failed) {
    return failed.caught().filter(ProducerState.Caught::onlyFatal).isPresent();
  }
}
