package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports readers of transactional topics that hang at the offsets of markers and
 * aborted records.
 *
 * <p>Source: {@code KafkaConsumer}, "Reading Transactional Messages"; KIP-98.
 */
@RuleInfo(
    name = "offsets-assumed-contiguous",
    title = "Reader assumes that every offset has a record",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the consumer has read_committed, but nothing shows that its topic is written in transactions",
    confidence = Confidence.HIGH,
    tags = {"consumer", "transactions", "offsets"})
@Needs
public final class OffsetsAssumedContiguous implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<PollingFault> faults =
        Stream.of(PollingFault.Kind.WAITS_FOR_END_OFFSET, PollingFault.Kind.SEEKS_BEFORE_EACH_POLL)
            .flatMap(kind -> application.protocol().pollingFaults(kind).stream())
            .toList();
    if (faults.isEmpty()) {
      return List.of();
    }
    TransactionalInputs inputs = new TransactionalInputs(application);
    return faults.stream()
        .flatMap(fault ->
            application.consumers().stream()
                .filter(consumer -> consumer.creation().equals(fault.other()))
                .flatMap(
                    consumer -> weighed(problem(fault), consumer, inputs, application).stream()))
        .toList();
  }

  private static Optional<Problem> weighed(
      Problem problem,
      Consumer consumer,
      TransactionalInputs inputs,
      KafkaApplication application) {
    return inputs
        .first(consumer)
        .map(input -> problem.withRelated(input.writer().site(), input.writer().label()))
        .or(() ->
            Optional.of(
                    problem
                        .withSeverity(Severity.INFO)
                        .withWhy(
                            problem.why() + " It matters if the topic is written in transactions."))
                .filter(any -> readsCommitted(consumer, application)));
  }

  private static boolean readsCommitted(Consumer consumer, KafkaApplication application) {
    return ConsumerSetting.of(consumer, Keys.ISOLATION_LEVEL, application).stream()
        .anyMatch(level -> level.value().equalsIgnoreCase("read_committed"));
  }

  private static Problem problem(PollingFault fault) {
    return fault.kind() == PollingFault.Kind.WAITS_FOR_END_OFFSET
        ? Problem.at(
                fault.site(),
                "The code waits for a record just before the end offset, where a transaction has its marker.")
            .withWhy(
                "poll() never returns the marker, so the wait lasts until another record is written.")
            .withFix("Compare consumer.position(partition) with the end offset after each poll.")
        : Problem.at(
                fault.site(), "Each poll starts with a seek to the offset after the last record.")
            .withWhy(
                "The seek undoes a poll that only skipped transaction markers or aborted records, so the consumer can get stuck.")
            .withFix("Seek only once, before the poll loop.");
  }
}
