package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.SendProblems;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports sends inside of a transaction by a producer that does not take part in it.
 *
 * <p>Source: KIP-98: a transaction belongs to one producer.
 */
@RuleInfo(
    name = "foreign-producer-in-transaction",
    title = "Non-transactional send inside a transaction",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "a framework's send goes to a topic that is named for logs, metrics or traces, or the producer has no transactions and the run is not strict",
    confidence = Confidence.MEDIUM,
    tags = {"producer", "transactions"})
@Needs
public final class ForeignProducerInTransaction implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    TwoClusters clusters = new TwoClusters(application);
    for (TransactionScope scope : application.transactions()) {
      scope.foreignSends().stream()
          .filter(send -> !isObservation(send))
          .filter(send -> !tellsOfAbort(send, scope))
          .map(send ->
              clusters
                  .ofSend(
                      send.site(),
                      scope.begin(),
                      "Send the record with the producer that owns the transaction.")
                  .addTo(problem(send, scope)))
          .forEach(problems::add);
    }
    SendProblems.stray(application, DeliveryHazard.StraySend.Reason.PLAIN_PRODUCER)
        .forEach(problems::add);
    problems.replaceAll(problem -> problem.withEvidence(EvidenceClass.RISK));
    // Output in a second transaction commits without its offsets, as if there were no first one.
    SendProblems.stray(application, DeliveryHazard.StraySend.Reason.NESTED_TRANSACTION)
        .forEach(problems::add);
    return problems;
  }

  /** What only tells how the application is doing may be told although the transaction aborts. */
  private static boolean isObservation(Action.Send send) {
    return send.topic().text().filter(SideWork.TELEMETRY::isNamedIn).isPresent();
  }

  /** A handler that ends in an abort may report the failure before it aborts. */
  private static boolean tellsOfAbort(Action.Send send, TransactionScope scope) {
    return endsAfter(send, scope.ends(TransactionEnd.Outcome.ABORTED))
        && !endsAfter(send, scope.ends(TransactionEnd.Outcome.COMMITTED));
  }

  private static boolean endsAfter(Action.Send send, List<TransactionEnd> ends) {
    return ends.stream()
        .flatMap(end -> end.caught().stream())
        .anyMatch(caught -> isIn(caught.handler(), send));
  }

  private static boolean isIn(Site handler, Action.Send send) {
    return handler.contains(send.site())
        || send.path().stream().anyMatch(step -> handler.contains(step.site()));
  }

  private static Problem problem(Action.Send send, TransactionScope scope) {
    return Problem.at(
            send.site(),
            "A non-transactional producer sends%s inside another producer's transaction."
                .formatted(send.topic().text().map(" to '%s'"::formatted).orElse("")))
        .withWhy("The record stays visible if the transaction aborts, and is duplicated on retry.")
        .withRelated(scope.begin(), scope.kind().phrase())
        .withPath(send.path());
  }
}
