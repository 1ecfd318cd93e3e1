package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.Durations;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds polls that only serve to join the group, whose records are discarded and then committed.
 *
 * <p>Source: {@code KafkaConsumer.poll} advances the position past whatever it returns.
 */
public final class StartupPolls {
  private final FactCollector facts;

  /** Polls that wait for records on a consumer that has not polled before. */
  private final Set<Site> firstPolls = new HashSet<>();

  /** Consumers that are paused, or positioned one partition at a time. */
  private final Set<Site> controlled = new HashSet<>();

  private record Discarded(int consumer, Site poll) implements Typestate {}

  private record Repositioned() implements Typestate {}

  public StartupPolls(FactCollector facts) {
    this.facts = facts;
  }

  /** Sees a call on a consumer before it takes effect. */
  public void called(Invocation invocation) {
    for (int consumer : invocation.receivers()) {
      facts.client(consumer).ifPresent(client -> called(consumer, client.creation(), invocation));
    }
  }

  private void called(int consumer, Site creation, Invocation invocation) {
    State state = invocation.state();
    switch (invocation.method()) {
      case "poll" -> {
        boolean waits =
            invocation.argument(0).filter(timeout -> Durations.isZero(timeout, state)).isEmpty();
        if (waits && PipelineJoining.polls(consumer, state).isEmpty()) {
          firstPolls.add(invocation.site());
        }
      }
      case "pause" -> controlled.add(creation);
      case "seek", "seekToBeginning", "seekToEnd" -> {
        // The path that skips a loop over the partitions has no records to lose.
        if (!invocation.frame().loops().isEmpty() || invocation.method().equals("seek")) {
          controlled.add(creation);
        }
        state.changeAllStatuses(status ->
            status instanceof Discarded records && records.consumer() == consumer
                ? new Repositioned()
                : status);
      }
      case "commitSync", "commitAsync" -> {
        if (!controlled.contains(creation) && !PlainLoops.givesOffsets(invocation)) {
          commits(consumer, invocation);
        }
      }
      default -> {
        // Other calls leave the position alone.
      }
    }
  }

  /** Sees that the result of the call at {@code call} is not used. */
  public void dropped(AbstractValue result, Site call, State state) {
    if (firstPolls.contains(call)) {
      for (int consumer : Batches.without(result.sources(), state)) {
        state.setStatus(state.allocate(Batches.object(call)), new Discarded(consumer, call));
      }
    }
  }

  private void commits(int consumer, Invocation commit) {
    for (Discarded records : commit.state().allStatuses(Discarded.class)) {
      if (records.consumer() == consumer) {
        facts.see(
            new PollingFault(
                PollingFault.Kind.COMMITS_DISCARDED_RECORDS,
                commit.site(),
                records.poll(),
                commit.frame().path()));
      }
    }
  }
}
