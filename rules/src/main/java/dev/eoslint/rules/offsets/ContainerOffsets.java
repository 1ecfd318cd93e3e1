package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.UnmanagedContainer;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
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
          problems(transaction, container, pipeline).stream()
              .map(problem -> SendHelpers.weigh(problem, transaction, application))
              .forEach(problem -> problems.add(spans ? TwoClusters.ofOffsets(problem) : problem));
        }
      }
    }
    return problems;
  }

  private static boolean isByConsumer(Action.OffsetCommit commit) {
    return commit.means() == Action.Means.CONSUMER;
  }

  private static List<Problem> problems(
      TransactionScope transaction, UnmanagedContainer container, Pipeline pipeline) {
    List<Problem> acknowledged =
        transaction.offsetCommits().stream()
            .map(commit -> acknowledged(commit, transaction, container))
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

  private static Problem acknowledged(
      Action.OffsetCommit commit, TransactionScope transaction, UnmanagedContainer container) {
    return Problem.at(
            commit.site(), "acknowledge() commits the offset outside the Kafka transaction.")
        .withWhy(
            "The container has no Kafka transaction manager, so after an abort or a crash"
                + " the record is skipped or its output is duplicated.")
        .withFix(fix(transaction, container))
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
            .map(
                made ->
                    Problem.at(
                        made,
                        "The container factory has no Kafka transaction manager, but its listener"
                            + " sends in a transaction."))
            .orElseGet(
                () ->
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
        .withFix(fix(transaction, container))
        .withSeverity(Severity.WARNING)
        .withRelated(transaction.begin(), transaction.kind().phrase());
  }

  /** {@code executeInTransaction} never joins the container's transaction. */
  private static String fix(TransactionScope transaction, UnmanagedContainer container) {
    return container.fix()
        + (transaction.kind() == TransactionScope.Kind.EXECUTE_IN_TRANSACTION
            ? ", and replace executeInTransaction() with plain send() calls."
            : ".");
  }
}
