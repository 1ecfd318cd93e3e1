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
import java.util.List;

/**
 * A rule that reports a transaction on a producer that was never initialised.
 *
 * <p>Source: {@code TransactionManager.beginTransaction} and KIP-98 (fencing of the predecessor).
 */
@RuleInfo(
    name = "init-transactions-missing",
    title = "Missing initTransactions()",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf = "the producer is not followed to the call, and no source calls initTransactions()",
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
@Needs
public final class InitTransactionsMissing implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().calls(ProducerCall.Kind.BEGIN).stream()
        .filter(call -> call.producer().filter(TransactionalIds::isBlank).isEmpty())
        .filter(call ->
            call.producer()
                .filter(producer -> TransactionalIds.isMissing(producer, application))
                .isEmpty())
        .flatMap(call ->
            call
                .bestProven(ProducerState.Created.class)
                .map(created -> problem(call, created, application))
                .stream())
        .toList();
  }

  private static Problem problem(
      ProducerCall call, ProducerState.Created created, KafkaApplication application) {
    return Problem.at(
            call.site(),
            "%s() is called without a prior initTransactions().".formatted(call.kind().method()))
        .withWhy(
            "The call throws %s.".formatted(ForbiddenCalls.exception(call.site(), application)))
        .withFix("Call initTransactions() once, right after creating the producer.")
        .withRelated(created.site(), "the producer")
        .withProof(call.proofOf(created))
        .withSeverity(call.producer().isPresent() ? Severity.ERROR : Severity.WARNING)
        .withPath(call.path());
  }
}
