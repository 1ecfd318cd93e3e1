package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.AutoCommit;
import dev.eoslint.rules.setting.Keys;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes the harms of poll loops without a transaction. */
final class LoopProblems {

  private LoopProblems() {}

  /**
   * Returns one problem for each place. Code that several loops share is described for the first.
   */
  static Collection<Problem> of(List<ProvenHarm> harms, KafkaApplication application) {
    Map<Site, Problem> problems = new LinkedHashMap<>();
    RetryFixes retries = RetryFixes.of(application);
    for (ConsumerLoop loop : application.plainConsuming().plainLoops()) {
      for (ProvenHarm harm : harms) {
        harm.context(HarmContext.Loop.class)
            .filter(context -> context.isAt(loop.poll(), loop.consumer()))
            .flatMap(context ->
                problem(
                    harm.in(context, retries.wordsFor(harm)),
                    context,
                    loop,
                    AutoCommit.of(loop.consumer(), application)))
            .ifPresent(problem -> problems.putIfAbsent(harm.site(), problem));
      }
    }
    return problems.values();
  }

  private static Optional<Problem> problem(
      ProvenHarm harm, HarmContext.Loop context, ConsumerLoop loop, Optional<AutoCommit> auto) {
    return switch (harm.kind()) {
      case EARLY_COMMIT ->
          context.betweenRecords() && mayPollSingleRecords(loop.consumer())
              ? Optional.empty()
              : Optional.of(committedEarly(harm, context.betweenRecords(), loop));
      case SWALLOWED ->
          context
              .commit()
              .map(commit -> manual(harm, commit))
              .or(() -> auto.map(on -> automatic(harm, loop, on)));
      case HAND_OFF ->
          auto.map(on -> handedOff(harm, loop, on))
              .or(() -> context.autoCommit() ? Optional.empty() : Optional.of(unawaited(harm)));
      default -> Optional.empty();
    };
  }

  private static Problem committedEarly(
      ProvenHarm commit, boolean betweenRecords, ConsumerLoop loop) {
    String message =
        betweenRecords
            ? "Commit inside the record loop commits the offsets of the whole batch."
            : "Offsets are committed before their records are processed.";
    return Problem.at(commit.site(), message)
        .withWhy("A failure or crash loses the records that are not processed yet.")
        .withFix("Commit after the last record of the batch is processed.")
        .withRelated(loop.poll(), "polls the records")
        .withRelated(commit.work(), "processes a record after the commit")
        .withPath(commit.path());
  }

  /** Returns whether each poll gives one record at most, or may do so. */
  private static boolean mayPollSingleRecords(Consumer consumer) {
    return consumer.configs().stream()
        .map(config -> SettingResolver.possible(config, Keys.MAX_POLL_RECORDS))
        .flatMap(Optional::stream)
        .anyMatch(setting -> setting.value().text().filter(text -> !text.equals("1")).isEmpty());
  }

  private static Problem manual(ProvenHarm failure, Site commit) {
    return skipped(failure, "the loop commits past it")
        .withRelated(failure.other(), "the call that can fail")
        .withRelated(commit, "commits past the record")
        .withPath(failure.path());
  }

  private static Problem automatic(ProvenHarm failure, ConsumerLoop loop, AutoCommit auto) {
    Problem problem =
        skipped(failure, "auto-commit moves past it")
            .withRelated(failure.other(), "the call that can fail")
            .withRelated(loop.poll(), "the next poll, which commits");
    return auto.setting()
        .map(setting -> problem.withRelated(setting.site(), "turns auto-commit on"))
        .orElseGet(() ->
            problem.withRelated(
                loop.consumer().creation(), "the consumer, with auto-commit by default"))
        .withPath(failure.path());
  }

  private static Problem skipped(ProvenHarm failure, String commit) {
    return new HazardText(
            "The failure of a record is only logged, and %s.".formatted(commit),
            "The record is never read again, so an outage loses every record that fails during it.",
            "Send the failed record to a dead-letter topic, and wait for that send.")
        .at(failure);
  }

  private static Problem handedOff(ProvenHarm handOver, ConsumerLoop loop, AutoCommit auto) {
    Problem problem =
        Problem.at(handOver.site(), "Another thread processes the records while auto-commit is on.")
            .withWhy(
                "A later poll commits their offsets, so a crash loses the records that are still"
                    + " queued.")
            .withFix(
                "Set enable.auto.commit to false, and wait for the tasks of a batch before commitSync().")
            .withRelated(handOver.work(), "processes a record")
            .withRelated(loop.poll(), "the next poll, which commits");
    return auto.setting()
        .map(setting -> problem.withRelated(setting.site(), "turns auto-commit on"))
        .orElseGet(() -> problem.withRelated(loop.consumer().creation(), "the consumer"))
        .withPath(handOver.path());
  }

  private static Problem unawaited(ProvenHarm handOver) {
    return Problem.at(
            handOver.site(),
            "Another thread processes the records, and the commit does not wait for it.")
        .withWhy("A crash or a failed task loses records whose offsets are already committed.")
        .withFix("Keep the futures of a batch, and call get() on each before committing.")
        .withRelated(handOver.work(), "processes a record")
        .withRelated(handOver.other(), "commits the whole batch")
        .withPath(handOver.path());
  }
}
