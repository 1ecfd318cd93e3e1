package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.DeliveryHazard.StraySend;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the hazards of sends that a framework makes. */
public final class SendProblems {
  private static final String RETHROW = " The catch around the send must rethrow it.";

  private SendProblems() {}

  private record Cause(String file, boolean row, boolean sideWork) {}

  /** Returns the subject of a message about a send. */
  public static String sendTo(Value topic) {
    return "Send" + topic.text().map(" to '%s'"::formatted).orElse("");
  }

  /** Returns whether the topic carries logs or metrics, which need not be exact. */
  private static boolean isTelemetry(Value topic) {
    return SideWork.of(topic).filter(SideWork.TELEMETRY::equals).isPresent();
  }

  /**
   * Returns the sends whose source is given up before they are confirmed, with one cause for each
   * file.
   */
  static List<Problem> unconfirmed(List<ProvenHarm> harms) {
    Map<Site, List<ProvenHarm>> bySend =
        harms.stream()
            .collect(Collectors.groupingBy(ProvenHarm::site, TreeMap::new, Collectors.toList()));
    List<Problem> problems = new ArrayList<>();
    for (List<ProvenHarm> same : bySend.values()) {
      List<Site> handlers =
          same.stream()
              .flatMap(harm -> harm.context(HarmContext.Send.class).stream())
              .flatMap(send -> send.handlers().stream())
              .toList();
      same.stream()
          .flatMap(harm ->
              harm
                  .context(HarmContext.Send.class)
                  .map(send -> unconfirmed(harm, send, handlers).withCause(causeOf(send, same)))
                  .stream())
          .findFirst()
          .ifPresent(problems::add);
    }
    return problems;
  }

  private static Cause causeOf(HarmContext.Send send, List<ProvenHarm> same) {
    boolean sideWork =
        isTelemetry(send.topic())
            || same.stream().anyMatch(harm -> harm.stake() == ProvenHarm.Stake.SIDE_WORK);
    return new Cause(same.get(0).site().file(), send.row(), sideWork);
  }

  /**
   * Returns the problem of a send that nothing waits for.
   *
   * @param handlers the catch blocks that would end its failure, so that waiting alone is no cure
   */
  private static Problem unconfirmed(ProvenHarm harm, HarmContext.Send send, List<Site> handlers) {
    String settled =
        send.row() ? "its row is updated or deleted" : "the listener's offset is committed";
    HazardText usual =
        new HazardText(
            Explanation.SEND + " is not confirmed before " + settled + ".",
            "If the broker rejects the record or the process stops, nothing sends it again.",
            send.row()
                ? "Wait for the result of the send, and update or delete the row only if it has succeeded."
                : "Wait for the result of the send, and let its failure fail the record.");
    Explanation words = harm.explanation();
    String fix = words.fix().orElse(usual.fix()) + (handlers.isEmpty() ? "" : RETHROW);
    Problem problem =
        usual
            .at(harm.site(), words.withFix(fix), send.topic())
            .withPath(harm.path())
            .withRelated(
                send.settlement(), send.row() ? "updates or deletes the row" : "the listener");
    for (Site handler : handlers) {
      problem = problem.withRelated(handler, "swallows the failure of the send");
    }
    return problem;
  }

  /** Returns the sends at these places whose result looks like a delivery, but is none. */
  public static Stream<Problem> misleading(KafkaApplication application, Predicate<Site> places) {
    return Stream.concat(buffered(application), unsubscribed(application))
        .filter(problem -> places.test(problem.site()));
  }

  /** Returns the sends whose success only means that the record is buffered. */
  private static Stream<Problem> buffered(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.BufferedSend.class)
        .filter(send -> !isTelemetry(send.topic()))
        .map(SendProblems::buffered);
  }

  private static Problem buffered(DeliveryHazard.BufferedSend send) {
    Problem problem =
        new HazardText(
                Explanation.SEND + " reports success before the broker has the record.",
                "A record that the broker rejects or never gets is lost, although its send succeeded.",
                "Wait for the broker's confirmation.")
            .at(send, send.topic())
            .withPath(send.path());
    return send.reliance()
        .map(use ->
            use.equals(send.site()) ? problem : problem.withRelated(use, "relies on the result"))
        .orElseGet(() -> problem.withSeverity(Severity.INFO));
  }

  /** Returns the rows whose mark is committed before the Kafka transaction that sends them. */
  public static Stream<Problem> settledBeforeCommit(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.RowSettledBeforeCommit.class)
        .map(mark ->
            new HazardText(
                    "Row is updated or deleted before the Kafka transaction that sends it commits.",
                    "If the Kafka commit fails, the row counts as sent and its record is lost.",
                    "Update or delete the row after the Kafka transaction has committed.")
                .at(mark)
                .withRelated(mark.send(), "sends the row")
                .withPath(mark.path()));
  }

  /** Returns the sends that miss their transaction for one of the {@code reasons}. */
  public static Stream<Problem> stray(KafkaApplication application, StraySend.Reason... reasons) {
    TwoClusters clusters = new TwoClusters(application);
    return application
        .hazards(StraySend.class)
        .filter(send -> List.of(reasons).contains(send.reason()))
        .map(send ->
            stray(send, isOfOtherProducer(send) ? clusters.wordsFor(send) : send.explanation())
                .withSeverity(isTelemetry(send.topic()) ? Severity.INFO : Severity.WARNING)
                .withPath(send.path()));
  }

  private static boolean isOfOtherProducer(StraySend send) {
    return send.reason() != StraySend.Reason.OTHER_THREAD
        && send.reason() != StraySend.Reason.AFTER_COMPLETION;
  }

  private static Problem stray(StraySend send, Explanation words) {
    String survives = "The record survives a rollback and is published again on each retry.";
    return switch (send.reason()) {
      case PLAIN_PRODUCER ->
          new HazardText(
                  Explanation.SEND
                      + " uses a non-transactional producer inside a Kafka transaction.",
                  survives,
                  "Send with the producer of the transaction.")
              .at(send.site(), words, send.topic())
              .withRelated(send.boundary(), "opens the transaction");
      case NESTED_TRANSACTION ->
          new HazardText(
                  Explanation.SEND
                      + " commits in a second transaction, apart from the enclosing one.",
                  survives,
                  "Send in the enclosing transaction.")
              .at(send.site(), words, send.topic())
              .withRelated(send.boundary(), "opens the enclosing transaction");
      case OTHER_FACTORY ->
          new HazardText(
                  Explanation.SEND + " and its transaction use different producer factories.",
                  "The send does not take part in the transaction.",
                  "Use one producer factory for both.")
              .at(send.site(), words, send.topic())
              .withRelated(send.boundary(), "opens a transaction on the other factory");
      case OTHER_THREAD ->
          new HazardText(
                  Explanation.SEND
                      + " uses a transactional producer on a thread without a transaction.",
                  "A transaction is bound to its thread, so the send does not take part in it.",
                  "Send on the thread of the transaction.")
              .at(send.site(), words, send.topic())
              .withRelated(send.boundary(), "starts the task");
      case AFTER_COMPLETION ->
          new HazardText(
                  Explanation.SEND + " begins a Kafka transaction that is never committed.",
                  "It waits for the commit of a database transaction that has already completed.",
                  "Send in a transaction of its own. A record that must survive a crash needs an outbox table instead.")
              .at(send.site(), words, send.topic())
              .withRelated(send.boundary(), "runs after the transaction");
    };
  }

  /** Returns the sends that never happen, because nothing subscribes to their publisher. */
  private static Stream<Problem> unsubscribed(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.UnsubscribedSend.class)
        .map(send ->
            Problem.at(
                    send.site(),
                    "Nothing subscribes to the result of this send, so the record is never sent.")
                .withWhy("A reactive sender only describes the send, which runs on subscription.")
                .withFix(
                    "Return the result or make it part of the chain, so that its subscriber also sees a failure.")
                .withPath(send.path()));
  }
}
