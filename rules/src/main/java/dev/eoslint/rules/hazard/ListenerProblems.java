package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the hazards of listeners whose offsets a framework commits. */
public final class ListenerProblems {
  private static final String ACKNOWLEDGE_LAST =
      "Acknowledge the record only after it has been processed.";

  private static final String SAME_DEFAULT = "a listener with this default";

  private ListenerProblems() {}

  /** Returns the problems of the harms whose context is a handler or an acknowledgment. */
  static List<Problem> of(List<ProvenHarm> harms, KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (ProvenHarm harm : harms) {
      harm.context(FailureHandler.class)
          .ifPresent(handler -> problems.add(ofHandler(harm, handler, application)));
      if (harm.context(HarmContext.Acknowledgment.class).isPresent()) {
        problems.add(
            switch (harm.kind()) {
              case HAND_OFF, OUT_OF_ORDER -> handedOff(harm);
              default -> acknowledgedEarly(harm);
            });
      }
    }
    return problems;
  }

  private static Problem ofHandler(
      ProvenHarm failure, FailureHandler handler, KafkaApplication application) {
    ProvenHarm worded = failure.in(handler, RetryFixes.of(application).wordsFor(failure));
    return failure.kind() == ProvenHarm.Kind.SWALLOWED_IN_TRANSACTION
        ? committed(worded, handler)
        : withListeners(skipped(worded, handler), failure, application)
            .withRelated(failure.failingCall(), "the call that can fail");
  }

  private static boolean isOfDefault(ProvenHarm failure) {
    return failure.context().equals(Optional.of(FailureHandler.DEFAULT_HANDLER));
  }

  private static Problem withListeners(
      Problem problem, ProvenHarm failure, KafkaApplication application) {
    Problem named = problem;
    for (Flow flow : application.flows()) {
      if (isOfDefault(failure)
          && !flow.entry().equals(failure.site())
          && flow.claims().stream().anyMatch(claim -> claim.site().equals(failure.site()))) {
        named = named.withRelated(flow.entry(), SAME_DEFAULT);
      }
    }
    return named;
  }

  /**
   * Gives one cause to the problems of an application's listeners that share the framework's
   * default. They have no factory in the sources at which to report it once.
   */
  public static List<Problem> oncePerDefault(List<Problem> problems, KafkaApplication application) {
    Set<Site> defaults =
        application
            .hazards(ProvenHarm.class)
            .filter(ListenerProblems::isOfDefault)
            .map(ProvenHarm::site)
            .collect(Collectors.toSet());
    Map<Site, String> listeners =
        application.flows().stream()
            .filter(flow -> defaults.contains(flow.entry()))
            .collect(
                Collectors.toMap(
                    Flow::entry, ListenerProblems::applicationOf, (first, next) -> first));
    return problems.stream()
        .sorted(Comparator.comparing(Problem::site))
        .map(problem ->
            Optional.ofNullable(listeners.get(problem.site()))
                .map(owner -> problem.withCause(List.of(owner, problem.message())))
                .orElse(problem))
        .toList();
  }

  /** The modules of one application get their brokers from the same file. */
  static String applicationOf(Flow flow) {
    return flow.consumer().stream()
        .flatMap(consumer -> consumer.configs().stream())
        .flatMap(config -> config.lastSetting("bootstrap.servers").stream())
        .map(setting -> setting.site().file())
        .min(Comparator.naturalOrder())
        .orElse(flow.module().root());
  }

  private static Problem skipped(ProvenHarm failure, FailureHandler handler) {
    return switch (handler) {
      case CATCH ->
          new HazardText(
                  "Listener swallows the failure of a record, so the record is skipped.",
                  "The framework moves on and commits past the record.",
                  "Rethrow the exception, and have failed records retried or sent to a dead-letter topic.")
              .at(failure);
      case ACKNOWLEDGMENT ->
          new HazardText(
                  "Record is acknowledged even when its processing fails.",
                  "Its offset is committed, so a restart or rebalance during the retries loses the"
                      + " record.",
                  ACKNOWLEDGE_LAST)
              .at(failure);
      case LOGGING_HANDLER, DEFAULT_HANDLER ->
          dropped(failure, "Error handler only logs a failed record, so the record is skipped.");
      case LOGGING_RECOVERER ->
          dropped(failure, "Recoverer discards a record whose retries are used up.");
      case NO_RECOVERER, RECOVERER, RETRY_TOPIC ->
          dropped(
                  failure,
                  "Error handler has no recoverer and skips a record whose retries are used up.")
              .withSeverity(Severity.INFO);
    };
  }

  private static Problem dropped(ProvenHarm failure, String message) {
    return new HazardText(
            message,
            "An outage of a database or service loses the records that fail during it.",
            "Send failed records to a dead-letter topic.")
        .at(failure);
  }

  private static Problem committed(ProvenHarm failure, FailureHandler handler) {
    String cause =
        switch (handler) {
          case CATCH -> "Listener swallows a failure";
          case RETRY_TOPIC -> "A retry topic takes the failed record";
          default -> "Error handler takes the failed record";
        };
    return new HazardText(
            cause + ", so the transaction commits.",
            "The offset commits with whatever was sent before the failure, and nothing is retried.",
            "Let the exception abort the transaction, and deal with the record after that.")
        .at(failure)
        .withRelated(failure.failingCall(), "runs in the transaction");
  }

  private static Problem acknowledgedEarly(ProvenHarm ack) {
    String why =
        "If processing fails and the application stops before a retry succeeds, the record is not read"
            + " again.";
    return Optional.of(ack.other())
        .filter(any -> ack.kind() == ProvenHarm.Kind.COMMIT_IN_DATABASE_TRANSACTION)
        .map(begin ->
            new HazardText(
                    "Offset is committed while the database transaction is still open.",
                    why,
                    "Move the transaction into a method of another bean, and acknowledge after"
                        + " it has returned.")
                .at(ack)
                .withRelated(begin, "opens the database transaction"))
        .orElseGet(() ->
            new HazardText("Record is acknowledged before it is processed.", why, ACKNOWLEDGE_LAST)
                .at(ack))
        .withRelated(ack.work(), "processes the record")
        .withMitigationIf(ack.stake() == ProvenHarm.Stake.DELIBERATE, Mitigation.DELIBERATE);
  }

  private static Problem handedOff(ProvenHarm handOff) {
    String message =
        handOff.kind() == ProvenHarm.Kind.OUT_OF_ORDER
            ? "Tasks acknowledge out of order, so a later record commits past an unfinished one."
            : "Listener hands the record to another thread, and its offset is committed without"
                + " waiting.";
    return new HazardText(
            message,
            "A failed task is not retried, and a crash loses every record that is still queued.",
            "Process the record on the listener's thread, and run more consumers for throughput.")
        .at(handOff)
        .withRelated(handOff.work(), "processes the record");
  }
}
