package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.GuardedSend;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.rules.hazard.HarmTexts;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a send that a duplicate check skips although its first attempt may never have reached
 * Kafka.
 *
 * <p>Source: Spring for Apache Kafka, "Examples of Kafka Transactions with Other Transaction
 * Managers": the database commits first, and the record is redelivered if the Kafka commit fails.
 */
@RuleInfo(
    name = "duplicate-check-skips-send",
    title = "Duplicate check skips a Kafka send",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the loss depends on code or a condition that was not checked",
    confidence = Confidence.HIGH,
    showsFailure = true,
    evidence = {EvidenceClass.CONDITION, EvidenceClass.UNCONFIRMED},
    tags = {"transactions", "effects", "idempotency"})
@Needs(value = FlowTrait.TRANSACTION, forInfos = FlowTrait.CONSUMER)
public final class DuplicateCheckSkipsSend implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return new ProvenHarms(
            application,
            ProvenHarm.Kind.SEND_SKIPPED,
            ProvenHarm.Kind.RETRY_THROWS,
            ProvenHarm.Kind.OTHER_OUTCOME)
            .problems(
                harm -> inPipelines(harm, application), harm -> storedOutcome(harm, application))
            .stream()
            .map(problem -> withOtherSend(problem, application))
            .toList();
  }

  /**
   * Returns the duplicate check as code where a retry throws or changes its outcome, if all writes
   * go to a relational database.
   */
  private static Optional<SuggestedFix> storedOutcome(
      ProvenHarm harm, KafkaApplication application) {
    return harm.kind() == ProvenHarm.Kind.SEND_SKIPPED
        ? Optional.empty()
        : inboxAt(harm, application).map(InboxFixes::forListener);
  }

  /** Returns the fix of an inbox, if all that the flow stores is in a relational database. */
  private static Optional<InboxFixes> inboxAt(ProvenHarm harm, KafkaApplication application) {
    EventKey key = EffectFixes.forRecords(application).keyAt(harm.site(), harm.path());
    boolean relational =
        key.context().database().isPresent()
            && key.flow().stream()
                .flatMap(flow -> flow.effects().stream())
                .map(each -> each.effect().kind().domain())
                .allMatch(
                    domain -> domain == FailureDomain.RELATIONAL_DATABASE || !domain.remembers());
    return relational ? Optional.of(new InboxFixes(key, application)) : Optional.empty();
  }

  /** Points at the send that the retry makes in place of the reported one. */
  private static Problem withOtherSend(Problem problem, KafkaApplication application) {
    return problem.counterexample().steps().stream()
        .dropWhile(step -> step.kind() != Counterexample.Kind.RECOVERY)
        .map(Counterexample.Step::site)
        .filter(site ->
            !site.equals(problem.site())
                && application.flows().stream()
                    .flatMap(flow -> flow.outputs().stream())
                    .anyMatch(output -> output.site().equals(site)))
        .findFirst()
        .map(send -> problem.withRelated(send, "the retry sends this"))
        .orElse(problem);
  }

  /** Names the check and its mark, for each pipeline that has the harm. */
  private static Stream<Problem> inPipelines(ProvenHarm harm, KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (Pipeline pipeline : pipelinesOf(harm, application)) {
      pipeline
          .transaction()
          .ifPresent(transaction ->
              guardedSends(transaction.actions(), harm.site())
                  .filter(send -> isMarkedFirst(send, transaction))
                  .map(send -> inTransaction(harm, send, transaction, application))
                  .forEach(problems::add));
      guardedSends(pipeline.actions(), harm.site())
          .filter(send -> send.order() == GuardedSend.Order.BEFORE_SEND)
          .map(send -> withoutTransaction(send, storedOutcome(harm, application)))
          .forEach(problems::add);
    }
    return problems.stream().map(problem -> problem.withCounterexample(harm.counterexample()));
  }

  /**
   * Returns the pipelines in which the path of a harm starts. Others may make the same send through
   * a helper, but have their own check and need their own fix.
   */
  private static List<Pipeline> pipelinesOf(ProvenHarm harm, KafkaApplication application) {
    List<Site> entries =
        application.flows().stream()
            .filter(flow -> EffectFixes.starts(flow, harm.path(), harm.site()))
            .map(Flow::entry)
            .toList();
    return application.pipelines().stream().filter(each -> entries.contains(each.entry())).toList();
  }

  private static Stream<GuardedSend> guardedSends(List<Action> actions, Site site) {
    return actions.stream()
        .filter(GuardedSend.class::isInstance)
        .map(GuardedSend.class::cast)
        .filter(send -> send.site().equals(site));
  }

  private static boolean isMarkedFirst(GuardedSend send, TransactionScope transaction) {
    boolean takesPart =
        transaction.sends().stream().anyMatch(each -> each.site().equals(send.site()));
    return switch (send.order()) {
      case BEFORE_SEND -> true;
      case BEFORE_KAFKA_COMMIT -> takesPart;
      // Only a container's transaction is certain to end after those of the code that it calls.
      case WITH_ENCLOSING_DATABASE_COMMIT ->
          takesPart && transaction.kind() == TransactionScope.Kind.LISTENER_CONTAINER;
    };
  }

  private static Problem inTransaction(
      ProvenHarm harm,
      GuardedSend send,
      TransactionScope transaction,
      KafkaApplication application) {
    if (harm.kind() != ProvenHarm.Kind.SEND_SKIPPED) {
      return HarmTexts.problem(harm, storedOutcome(harm, application))
          .withRelated(send.mark(), "commits before Kafka")
          .withRelated(transaction.begin(), transaction.kind().phrase())
          .withPath(send.path());
    }
    String goal =
        "Store the outcome when you mark the record; for a known one, skip only the writes and send that outcome, under the same id each time. If readers keep duplicates, also store partition and offset, and send again only if both are the same.";
    return inboxAt(harm, application)
        .map(inbox -> inbox.orElse(goal))
        .orElseGet(() -> SuggestedFix.of(goal))
        .addTo(
            problem(send)
                .withWhy(
                    "The record is marked as processed before Kafka commits. After an abort, the"
                        + " retry skips the send and the output is lost.")
                .withRelated(transaction.begin(), transaction.kind().phrase()));
  }

  private static Problem withoutTransaction(GuardedSend send, Optional<SuggestedFix> inbox) {
    return inbox
        .orElseGet(() ->
            SuggestedFix.of(
                "Apply the duplicate check only to the writes outside Kafka, send on every delivery and wait for the result."
                    + " Keep its event id the same each time, and deduplicate downstream by that id."))
        .addTo(problem(send))
        .withWhy(
            "The record is marked as processed before the send. After a crash or a failed send, the"
                + " retry skips it and the output is lost.")
        .withConfidence(Confidence.MEDIUM);
  }

  private static Problem problem(GuardedSend send) {
    return Problem.at(
            send.site(),
            "The duplicate check '%s' also skips this send when a record is redelivered."
                .formatted(send.call()))
        .withRelated(send.check(), "checks for a duplicate")
        .withRelated(send.mark(), "marks the record as processed")
        .withPath(send.path());
  }
}
