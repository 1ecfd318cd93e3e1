package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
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
import dev.eoslint.rules.hazard.IntentFixes;
import dev.eoslint.rules.hazard.ProvenHarms;
import dev.eoslint.rules.hazard.RetryFixes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A rule that reports handlers inside of a transaction after which it is committed all the same.
 *
 * <p>Source: {@code KafkaProducer.doSend}: an exception that is thrown to the caller, such as
 * {@code SerializationException}, does not mark the transaction.
 */
@RuleInfo(
    name = "error-swallowed-in-transaction",
    title = "Transaction commits after a swallowed error",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the loss depends on code or a condition that was not checked",
    evidence = {EvidenceClass.UNCONFIRMED, EvidenceClass.UNPROVEN},
    confidence = Confidence.HIGH,
    showsFailure = true,
    tags = {"producer", "transactions", "errors"})
@Needs(FlowTrait.TRANSACTION)
public final class ErrorSwallowedInTransaction implements Rule {

  /** A failed future of a send has marked the transaction: its commit fails as well. */
  private static final Set<String> OF_FUTURES =
      Set.of(
          "java.util.concurrent.ExecutionException",
          "java.util.concurrent.TimeoutException",
          "java.lang.InterruptedException");

  private static final String RETHROW =
      "Rethrow so that the transaction is aborted, and then retry its input.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    ProvenHarms harms =
        new ProvenHarms(
            application, ProvenHarm.Kind.SWALLOWED_IN_TRANSACTION, ProvenHarm.Kind.SEND_ABORTED);
    RetryFixes retries = RetryFixes.of(application);
    List<Problem> problems =
        new ArrayList<>(
            harms.problems(harm ->
                ofProducerCalls(
                    application, harm.site()::equals, retries.inLoop(harm).orElse(RETHROW))
                    .stream()));
    // A transaction without consumed input has no harm, but its output is incomplete all the same.
    ofProducerCalls(application, handler -> !harms.isAt(handler), RETHROW).stream()
        .map(IntentFixes::ofCatch)
        .forEach(problems::add);
    return problems;
  }

  private static List<Problem> ofProducerCalls(
      KafkaApplication application, Predicate<Site> handlers, String fix) {
    List<Problem> problems = new ArrayList<>();
    for (ProducerCall call : application.protocol().calls(ProducerCall.Kind.COMMIT)) {
      for (ProducerState.InTransaction open : call.before(ProducerState.InTransaction.class)) {
        open.caught()
            .filter(caught -> handlers.test(caught.handler()))
            .filter(caught -> caught.onlyReports() || caught.leftOut().isPresent())
            .filter(caught -> !leadsToOtherSend(caught, application))
            .filter(caught -> !OF_FUTURES.contains(caught.exception()))
            .flatMap(caught -> skipped(open, caught, application))
            .map(skipped ->
                problem(call, skipped, open.caught().orElseThrow(), fix)
                    .withProof(call.proofOf(open)))
            .ifPresent(problems::add);
      }
    }

    return problems;
  }

  /**
   * The call of the producer that failed, or that is not reached when something before it fails, or
   * that is left out.
   */
  private static Optional<Site> skipped(
      ProducerState.InTransaction open, ProducerState.Caught caught, KafkaApplication application) {
    return open.failed()
        .or(() -> sendIn(caught.protectedBlock(), application))
        .or(() -> caught.leftOut().flatMap(code -> sendIn(code, application)));
  }

  /** A send that only this failure leads to, such as a dead letter, deals with the record. */
  private static boolean leadsToOtherSend(
      ProducerState.Caught caught, KafkaApplication application) {
    Map<Site, Boolean> onlyAfterFailure = new HashMap<>();
    for (ProducerCall send : application.protocol().calls(ProducerCall.Kind.SEND)) {
      boolean afterFailure =
          send.before().stream()
              .allMatch(state ->
                  state instanceof ProducerState.InTransaction open
                      && open.caught()
                          .filter(it -> it.handler().equals(caught.handler()))
                          .isPresent());
      onlyAfterFailure.merge(send.site(), afterFailure, Boolean::logicalAnd);
    }
    return onlyAfterFailure.containsValue(true);
  }

  private static Optional<Site> sendIn(Site block, KafkaApplication application) {
    return application.protocol().calls(ProducerCall.Kind.SEND).stream()
        .filter(send -> isIn(block, send))
        .map(ProducerCall::site)
        .findFirst();
  }

  private static boolean isIn(Site block, ProducerCall call) {
    return block.contains(call.site())
        || call.path().stream().anyMatch(step -> block.contains(step.site()));
  }

  private static Problem problem(
      ProducerCall commit, Site failed, ProducerState.Caught caught, String fix) {
    return Problem.at(
            caught.handler(),
            "%s is swallowed and the transaction is still committed."
                .formatted(caught.simpleName()))
        .withWhy("The failed record is missing from the committed output.")
        .withFix(fix)
        .withRelated(failed, "the skipped call")
        .withRelated(commit.site(), "the commit");
  }
}
