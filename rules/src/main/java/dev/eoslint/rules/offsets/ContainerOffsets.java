package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Need;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.UnmanagedContainer;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.rules.hazard.SendHelpers;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Listeners that open a transaction of their own, in a container that commits the offsets without
 * it.
 */
final class ContainerOffsets {

  private ContainerOffsets() {}

  /** Returns the transactions of a listener that do not hold the offsets of its records. */
  static List<Problem> problems(Pipeline pipeline, KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    if (pipeline.unmanaged().isPresent() && !pipeline.consumer().keepsPositions()) {
      UnmanagedContainer container = pipeline.unmanaged().get();
      for (TransactionScope transaction : container.ownTransactions()) {
        boolean spans = TwoClusters.spans(pipeline, transaction);
        // The container commits after the listener's transaction, which is all that two clusters
        // allow.
        boolean inOrder = spans && transaction.offsetCommits().isEmpty();
        if (!inOrder
            && transaction.offsetCommits().stream().allMatch(ContainerOffsets::isByConsumer)) {
          CheckedListeners checked =
              new CheckedListeners(spans ? List.of() : sendsOf(transaction), application);
          SuggestedFix fix = fix(transaction, container, checked, pipeline, application);
          problems(transaction, container, pipeline).stream()
              .map(fix::addTo)
              .map(checked::explain)
              .map(problem -> SendHelpers.weigh(problem, transaction, application))
              .forEach(problems::add);
        }
      }
    }
    return problems;
  }

  private static List<Site> sendsOf(TransactionScope transaction) {
    return transaction.sends().stream().map(Action.Send::site).toList();
  }

  private static boolean isByConsumer(Action.OffsetCommit commit) {
    return commit.means() == Action.Means.CONSUMER;
  }

  private static List<Problem> problems(
      TransactionScope transaction, UnmanagedContainer container, Pipeline pipeline) {
    List<Problem> acknowledged =
        transaction.offsetCommits().stream()
            .map(commit -> acknowledged(commit, transaction))
            .toList();
    List<Problem> problems =
        acknowledged.isEmpty() ? List.of(unnoticed(transaction, container)) : acknowledged;
    return problems.stream().map(problem -> related(problem, container, pipeline)).toList();
  }

  private static Problem related(Problem problem, UnmanagedContainer container, Pipeline pipeline) {
    Problem complete = problem.withRelated(pipeline.entry(), "the listener");
    return container
        .factory()
        .map(factory -> complete.withRelated(factory, "sets no transaction manager"))
        .orElse(complete);
  }

  private static Problem acknowledged(Action.OffsetCommit commit, TransactionScope transaction) {
    return Problem.at(
            commit.site(), "acknowledge() commits the offset outside the Kafka transaction.")
        .withWhy(
            "The container has no Kafka transaction manager, so after an abort or a crash"
                + " the record is skipped or its output is duplicated.")
        .withRelated(transaction.begin(), transaction.kind().phrase())
        .withPath(commit.path());
  }

  /**
   * A container with a manager opens the transaction that {@code executeInTransaction} opens now,
   * so that this call has to go as well. The other transactions then join that of the container.
   */
  private static Problem unnoticed(TransactionScope transaction, UnmanagedContainer container) {
    Optional<Site> factory =
        container
            .factory()
            .filter(made -> transaction.kind() != TransactionScope.Kind.EXECUTE_IN_TRANSACTION);
    Problem problem =
        factory
            .map(made ->
                Problem.at(
                    made,
                    "The container factory has no Kafka transaction manager, but its listener"
                        + " sends in a transaction."))
            .orElseGet(() ->
                Problem.at(
                    transaction.begin(),
                    container
                        .explanation()
                        .message()
                        .orElse(
                            "The listener's offset is not part of this transaction: its container has"
                                + " no Kafka transaction manager.")));
    return problem
        .withWhy(
            "A crash between the transaction commit and the offset commit publishes the"
                + " output twice.")
        .withSeverity(Severity.WARNING)
        .withRelated(transaction.begin(), transaction.kind().phrase());
  }

  /**
   * Returns the fix that gives the container a manager, and has the listener's own transaction give
   * way to that of the container.
   */
  private static SuggestedFix fix(
      TransactionScope transaction,
      UnmanagedContainer container,
      CheckedListeners checked,
      Pipeline pipeline,
      KafkaApplication application) {
    Need oneCluster = Precondition.ONE_CLUSTER.holdsIf(!TwoClusters.spans(pipeline, transaction));
    String manager =
        hasShortLivedFactory(transaction, application)
            ? "Make the transactional producer factory and its template beans, instead of creating them for each send. Then give the container a KafkaTransactionManager on that factory"
            : container.fix();
    return SuggestedFix.choose(
        List.of(
            CandidateFix.inWords(
                checked.firstStep() + manager + toJoin(transaction, pipeline, application),
                List.of(oneCluster))),
        TwoClusters.OFFSETS);
  }

  /** Returns whether Spring's factory is made anew each time, so that no manager can have it. */
  private static boolean hasShortLivedFactory(
      TransactionScope transaction, KafkaApplication application) {
    return transaction
        .producer()
        .filter(producer -> producer.framework() == Framework.SPRING_KAFKA)
        .stream()
        .anyMatch(producer ->
            application.protocol().shortLivedProducers().stream()
                .anyMatch(each -> each.creation().equals(producer.creation())));
  }

  /** Returns what else must change for the sends to join the container's transaction. */
  private static String toJoin(
      TransactionScope transaction, Pipeline pipeline, KafkaApplication application) {
    List<Site> sends = sendsOf(transaction);
    if (transaction.kind() != TransactionScope.Kind.EXECUTE_IN_TRANSACTION) {
      return isAlwaysNew(transaction, application) ? ", and remove REQUIRES_NEW." : ".";
    }
    boolean shared =
        application.flows().stream()
            .filter(flow -> !flow.entry().equals(pipeline.entry()))
            .flatMap(flow -> flow.outputs().stream())
            .anyMatch(output -> sends.contains(output.site()));
    return shared
        ? ", and use executeInTransaction() only if inTransaction() is false."
        : ", and replace executeInTransaction() with plain send() calls.";
  }

  /** Returns whether the annotation that begins a transaction would not join an open one. */
  private static boolean isAlwaysNew(TransactionScope transaction, KafkaApplication application) {
    return application.flows().stream()
        .flatMap(flow -> flow.grounds().gaps().stream())
        .anyMatch(gap ->
            gap.doubt() == Grounds.Doubt.DUPLICATE && gap.site().equals(transaction.begin()));
  }
}
