package dev.eoslint.rules.timing;

import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.model.Wait.Length;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.Amount;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a pipeline waits for the records of one poll, when that is longer than the consumer may take
 * between two polls.
 *
 * @param longest the longest of the waits
 * @param milliseconds the time of all waits together for all records
 * @param records how many records one poll returns
 * @param interval the time between two polls
 * @param transaction the transaction that waits
 */
record PollWork(
    Wait longest,
    long milliseconds,
    Amount records,
    Amount interval,
    TransactionScope transaction) {

  /** Returns the work of one poll if it takes too long, and no other rule reports it. */
  static Optional<PollWork> of(
      ConfiguredClient reading, TransactionScope transaction, List<ConfiguredClient> writing) {
    List<Wait> waits = waits(transaction);
    Optional<Amount> records = reading.amount(Keys.MAX_POLL_RECORDS).filter(Amount::isFixed);
    Optional<Amount> interval = reading.amount(Keys.MAX_POLL_INTERVAL).filter(Amount::isFixed);
    if (waits.isEmpty() || records.isEmpty() || interval.isEmpty()) {
      return Optional.empty();
    }
    long all = waits.stream().mapToLong(PollWork::time).sum() * records.get().number();
    boolean tooLong = all > interval.get().number();
    return tooLong && !outlivesTimeout(waits, records.get().number(), writing)
        ? waits.stream()
            .max(Comparator.comparingLong(PollWork::time))
            .map(longest -> new PollWork(longest, all, records.get(), interval.get(), transaction))
        : Optional.empty();
  }

  private static List<Wait> waits(TransactionScope transaction) {
    Map<Object, Wait> byPlace = new LinkedHashMap<>();
    transaction.waits().stream()
        .filter(wait -> wait.delaysPollForEachRecord() && time(wait) > 0)
        .forEach(wait -> byPlace.putIfAbsent(List.of(wait.site(), wait.path()), wait));
    return new ArrayList<>(byPlace.values());
  }

  private static long time(Wait wait) {
    return wait.length() instanceof Length.Exactly exactly ? exactly.milliseconds() : 0;
  }

  /** Returns whether the waits are too long for one transaction, which has a rule of its own. */
  private static boolean outlivesTimeout(
      List<Wait> waits, long records, List<ConfiguredClient> writing) {
    long all =
        waits.stream().mapToLong(wait -> time(wait) * (wait.forEachRecord() ? records : 1)).sum();
    return waits.stream().anyMatch(Wait::afterFirstWrite)
        && writing.stream()
            .flatMap(producer -> producer.amount(Keys.TRANSACTION_TIMEOUT).stream())
            .filter(Amount::isFixed)
            .anyMatch(timeout -> all > timeout.number());
  }

  /** Returns the problem. */
  Problem problem(ConfiguredClient consumer) {
    long fitting = interval.number() / 2 / (milliseconds / records.number());
    return Problem.at(
            longest.site(),
            "%s() waits %s ms per record, so one poll can take %s ms."
                .formatted(longest.call(), time(longest), milliseconds))
        .withWhy(
            ("With %s, that exceeds %s. The consumer is removed from its group and the"
                    + " batch is redone.")
                .formatted(records.phrase(), interval.phrase()))
        .withFix(
            fitting > 0
                ? consumer.set(Keys.MAX_POLL_RECORDS, fitting).text()
                : "Shorten the wait to well below max.poll.interval.ms.")
        .withRelated(transaction.begin(), transaction.kind().phrase())
        .withPath(longest.path());
  }
}
