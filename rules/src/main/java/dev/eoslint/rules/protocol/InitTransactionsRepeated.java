package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports a second {@code initTransactions} on the same producer.
 *
 * <p>Source: {@code TransactionManager.State.isTransitionValid}.
 */
@RuleInfo(
    name = "init-transactions-repeated",
    title = "Repeated initTransactions()",
    since = "0.1.0",
    severity = Severity.ERROR,
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
@Needs
public final class InitTransactionsRepeated implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().calls(ProducerCall.Kind.INITIALISE).stream()
        .flatMap(call -> proof(call).map(problem(call, application)::withProof).stream())
        .toList();
  }

  private static Optional<Proof> proof(ProducerCall call) {
    return call.before().stream()
        .filter(state ->
            state instanceof ProducerState.Ready
                || state instanceof ProducerState.Initialised
                || state instanceof ProducerState.InTransaction)
        .map(call::proofOf)
        .reduce(Proof::or);
  }

  private static Problem problem(ProducerCall call, KafkaApplication application) {
    Problem problem =
        Problem.at(call.site(), "initTransactions() is called again on an initialized producer.")
            .withWhy(
                "The second call throws %s."
                    .formatted(ForbiddenCalls.exception(call.site(), application)))
            .withFix(
                call.producer()
                        .filter(producer -> producer.framework().managesClients())
                        .isPresent()
                    ? "Remove the call: the framework initializes its transactional producers."
                    : "Call initTransactions() only once, right after creating the producer.");
    for (ProducerState.Ready ready : call.before(ProducerState.Ready.class)) {
      problem = problem.withRelated(ready.since(), "%s() succeeded".formatted(ready.by().method()));
    }
    for (ProducerState.Initialised initialised : call.before(ProducerState.Initialised.class)) {
      problem = problem.withRelated(initialised.since(), "initializes the producer");
    }
    return problem.withPath(call.path());
  }
}
