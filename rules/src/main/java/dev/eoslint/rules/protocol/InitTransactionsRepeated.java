package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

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
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "protocol"})
public final class InitTransactionsRepeated implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().calls(ProducerCall.Kind.INITIALISE).stream()
        .filter(call -> isAlwaysInitialised(call) || isAfterTransaction(call))
        .filter(call -> !isPerhapsAnother(call))
        .map(call -> problem(call, application))
        .toList();
  }

  private static boolean isAlwaysInitialised(ProducerCall call) {
    return call.isAlways(
        ProducerState.Ready.class,
        ProducerState.Initialised.class,
        ProducerState.InTransaction.class);
  }

  /** Objects that are made one after the other need not get the same producer from outside. */
  private static boolean isPerhapsAnother(ProducerCall call) {
    return call.producer().isEmpty() && !call.before(ProducerState.Initialised.class).isEmpty();
  }

  /**
   * A loop comes back to the call when a transaction is over. A commit on only some paths, of a
   * producer from outside, may be one that a flag rules out.
   */
  private static boolean isAfterTransaction(ProducerCall call) {
    return !call.conditional()
        && call.before(ProducerState.Unseen.class).isEmpty()
        && call.before(ProducerState.Ready.class).stream()
            .anyMatch(ready -> ready.by() != ProducerCall.Kind.INITIALISE);
  }

  private static Problem problem(ProducerCall call, KafkaApplication application) {
    Problem problem =
        Problem.at(call.site(), "initTransactions() is called again on an initialized producer.")
            .withWhy(
                "The second call throws %s."
                    .formatted(ForbiddenCalls.exception(call.site(), application)))
            .withFix("Call initTransactions() only once, right after creating the producer.");
    for (ProducerState.Ready ready : call.before(ProducerState.Ready.class)) {
      problem = problem.withRelated(ready.since(), "%s() succeeded".formatted(ready.by().method()));
    }
    for (ProducerState.Initialised initialised : call.before(ProducerState.Initialised.class)) {
      problem = problem.withRelated(initialised.since(), "initializes the producer");
    }
    return problem.withPath(call.path());
  }
}
