package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channels;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges the commit and failure settings of an incoming channel. */
record IncomingSettings(ListenerRun run, Channels channels) {

  Stream<DeliveryHazard> find() {
    if (run.isTransactional()) {
      return commitBesideTransaction().stream();
    }
    Optional<Site> processing = run.processing();
    AcknowledgmentSetting acknowledgment = new AcknowledgmentSetting(run);
    return Stream.of(
            processing.flatMap(work -> autoCommit(run.channel(), work)),
            latestOutOfOrder(),
            droppedAfterRetries(),
            processing.flatMap(acknowledgment::acknowledgedBeforeProcessing),
            processing.flatMap(work -> neverCommitted()),
            acknowledgment.neverAcknowledged())
        .flatMap(Optional::stream);
  }

  private CommitStrategy strategy() {
    return CommitStrategy.of(run.channel());
  }

  /** The connector polls on a thread of its own, ahead of every listener. */
  static Optional<DeliveryHazard> autoCommit(Channel channel, Site processing) {
    return channel
        .setting(CommitStrategy.AUTO_COMMIT_KEY, "true")
        .map(setting ->
            EvidentHarms.handedOff(
                setting.site(),
                processing,
                Explanation.of(
                    "Channel '%s' auto-commits records that still wait in its queue."
                        .formatted(channel.name()),
                    "The connector polls ahead of the listener, so a crash or a failed record"
                        + " loses all that was polled but not processed.",
                    "Set %s, and use the default commit-strategy, throttled."
                        .formatted(channel.assignment(CommitStrategy.AUTO_COMMIT_KEY, "false")))));
  }

  private Optional<DeliveryHazard> commitBesideTransaction() {
    Channel channel = run.channel();
    return strategy().commitsAcknowledged()
        ? Optional.of(
            new DeliveryHazard.CommitBesideTransaction(
                channel.siteOf(CommitStrategy.KEY),
                run.offsetTransactions().get(0).scope().begin(),
                Explanation.of(
                    "Channel '%s' also commits offsets outside the transaction: commit-strategy %s %s."
                        .formatted(
                            channel.name(),
                            channel.settings(CommitStrategy.KEY).findAny().isPresent()
                                ? "is"
                                : "defaults to",
                            strategy().name().toLowerCase(Locale.ROOT)),
                    "The connector commits each acknowledged record, also one whose transaction has"
                        + " aborted, and fails the channel if records stay unacknowledged.",
                    "Set " + channel.assignment(CommitStrategy.KEY, "ignore"))))
        : Optional.empty();
  }

  /** Returns what lets a later record of a partition finish before an earlier one. */
  static Optional<Site> unordered(ListenerRun run) {
    boolean byPartition =
        Stream.of("ordered", "throttled.ordered")
            .anyMatch(key -> run.channel().setting(key, "partition").isPresent());
    return run.signature().unordered(run.channel()).filter(any -> !byPartition);
  }

  /** Nobody chooses this strategy, or several threads, for a listener that only logs. */
  private Optional<DeliveryHazard> latestOutOfOrder() {
    Channel channel = run.channel();
    MethodSymbol listener = run.signature().method();
    if (listener
        .declaration()
        .body()
        .filter(body -> InertCode.is(body, listener.owner()))
        .isPresent()) {
      return Optional.empty();
    }
    Site processing = run.processing().orElse(run.entry());
    return channel
        .setting(CommitStrategy.KEY, "latest")
        .filter(any -> unordered(run).isPresent() && strategy() != CommitStrategy.AUTO_COMMIT)
        .map(setting ->
            EvidentHarms.outOfOrder(
                setting.site(),
                processing,
                Explanation.of(
                    "Channel '%s' commits the latest acknowledged record, but its listener runs unordered."
                        .formatted(channel.name()),
                    "A fast record commits past a slower one before it, which a crash or"
                        + " rebalance then loses.",
                    "Set " + channel.assignment(CommitStrategy.KEY, "throttled"))));
  }

  /** Whoever sets up retries expects the listener to fail, whether or not its work is seen. */
  private Optional<DeliveryHazard> droppedAfterRetries() {
    Channel channel = run.channel();
    return run.retriesWithoutDeadLetters()
        .filter(any -> run.usesFailureStrategy() && channel.isComplete())
        .map(strategy ->
            EvidentHarms.skipped(
                strategy,
                FailureHandler.NO_RECOVERER,
                run.processing().orElse(run.entry()),
                Explanation.of(
                    "Channel '%s' skips a record whose retries are used up: it has no dead-letter topic."
                        .formatted(channel.name()),
                    "An outage that outlasts the retries loses the records that fail during it.",
                    "Set "
                        + channel.assignment(
                            ListenerRun.DEAD_LETTERS, "dead-letter-topic-" + channel.name()))));
  }

  /** A later stage, a transaction or the application itself may commit in its place. */
  private Optional<DeliveryHazard> neverCommitted() {
    Channel channel = run.channel();
    boolean onlyReader =
        !channel.client().keepsPositions()
            && !channel.isExposed()
            && !channels.platform().mentions("KafkaTransactions");
    boolean replays =
        !channel.hasDefault("auto.offset.reset", "latest")
            || channel.settings("group.id").anyMatch(group -> group.value().text().isEmpty());
    if (strategy() != CommitStrategy.IGNORE || !onlyReader || replays) {
      return Optional.empty();
    }
    return Optional.of(
        new AcknowledgmentSetting(run)
            .mismatch(
                channel.siteOf(CommitStrategy.KEY),
                Optional.of(run.entry()),
                Explanation.of(
                    "Channel '%s' never commits: commit-strategy is ignore, and there is no transaction."
                        .formatted(channel.name()),
                    "Each restart or rebalance starts at the end of the topic and skips the records"
                        + " that have arrived in between.",
                    "Set " + channel.assignment(CommitStrategy.KEY, "throttled"))));
  }
}
