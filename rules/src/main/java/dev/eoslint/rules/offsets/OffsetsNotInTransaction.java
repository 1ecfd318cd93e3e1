package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ProvenHarms;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports read-process-write loops and listeners whose transactions do not hold the
 * offsets.
 *
 * <p>Source: KIP-98 and KIP-447; for Spring {@code KafkaMessageListenerContainer}, which sends
 * offsets to a transaction only when the container has a {@code KafkaAwareTransactionManager}.
 */
@RuleInfo(
    name = "offsets-not-in-transaction",
    title = "Consumed offsets are not in the transaction",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "a listener container commits the offsets apart from the transaction, or only some paths leave an offset out",
    infoIf = "a shared helper opens the transaction for a single send",
    confidence = Confidence.HIGH,
    showsFailure = true,
    tags = {"consumer", "transactions", "offsets"})
@Needs(FlowTrait.TRANSACTION)
public final class OffsetsNotInTransaction implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>(ofTransactionsWithoutOffsets(application));
    problems.addAll(new ProvenHarms(application, ProvenHarm.Kind.OFFSET_LEFT_OUT).problems());
    return problems;
  }

  private static List<Problem> ofTransactionsWithoutOffsets(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    TwoClusters clusters = new TwoClusters(application);
    for (Pipeline pipeline : application.pipelines()) {
      pipeline
          .transaction()
          .filter(OffsetsNotInTransaction::isCompleteInView)
          .filter(transaction -> !commitsOffsets(transaction))
          .filter(transaction -> !sendsOffsetsNearby(transaction, application))
          .filter(transaction -> usesGroup(pipeline.consumer()))
          .filter(transaction -> !clusters.commitInOrder(transaction.begin()))
          .map(transaction ->
              clusters
                  .ofOffsets(transaction.begin(), fix(transaction, application))
                  .addTo(problem(pipeline, transaction)))
          .ifPresent(problems::add);
      problems.addAll(ContainerOffsets.problems(pipeline, application));
    }
    return problems;
  }

  private static boolean isCompleteInView(TransactionScope transaction) {
    return transaction.kind() == TransactionScope.Kind.PRODUCER_CALLS
        && !transaction.sends().isEmpty()
        && !transaction.ends(TransactionEnd.Outcome.COMMITTED).isEmpty();
  }

  private static boolean commitsOffsets(TransactionScope transaction) {
    return transaction.offsetCommits().stream()
        .anyMatch(commit -> commit.means() != Action.Means.CONSUMER);
  }

  /** Offsets that are sent at the wrong moment are another rule's. */
  private static boolean sendsOffsetsNearby(
      TransactionScope transaction, KafkaApplication application) {
    return application.protocol().maySendOffsetsIn(transaction.begin())
        || application.protocol().calls(ProducerCall.Kind.SEND_OFFSETS).stream()
            .anyMatch(call -> isOutside(call, transaction));
  }

  private static boolean isOutside(ProducerCall call, TransactionScope transaction) {
    return call.isAlways(ProducerState.Ready.class, ProducerState.Created.class)
        && (call.site().file().equals(transaction.begin().file())
            || (call.producer().isPresent() && call.producer().equals(transaction.producer())));
  }

  /** A consumer whose positions the code keeps itself needs no offsets of a group. */
  private static boolean usesGroup(Consumer consumer) {
    boolean named = consumer.configs().stream().anyMatch(config -> config.mentions(Keys.GROUP_ID));
    return !consumer.keepsPositions() && (consumer.subscribes() || named);
  }

  private static String fix(TransactionScope transaction, KafkaApplication application) {
    return "Call producer.%s before commitTransaction(), and commit offsets nowhere else."
        .formatted(application.versions().sendOffsetsAt(transaction.begin()));
  }

  private static Problem problem(Pipeline pipeline, TransactionScope transaction) {
    return Problem.at(
            transaction.begin(),
            "The transaction sends output for consumed records but does not commit their"
                + " offsets.")
        .withWhy(
            "Output and offsets are not committed atomically, so a restart duplicates or"
                + " skips records.")
        .withRelated(pipeline.entry(), "polls the records");
  }
}
