package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One loop that polls, as it was seen over all executions. */
public final class LoopFact {

  private final Site poll;
  private final Optional<ClientFact> consumer;
  private final Set<ConsumerLoop.EarlyCommit> earlyCommits = new LinkedHashSet<>();
  private final Set<ConsumerLoop.SkippedFailure> skippedFailures = new LinkedHashSet<>();
  private final Set<ConsumerLoop.HandOver> handOvers = new LinkedHashSet<>();

  private boolean keepsPositions;
  private Optional<Site> modeWithoutCommit = Optional.empty();

  LoopFact(Site poll, Optional<ClientFact> consumer) {
    this.poll = poll;
    this.consumer = consumer;
  }

  public Site poll() {
    return poll;
  }

  public Optional<ClientFact> consumer() {
    return consumer;
  }

  /** Remembers a commit before processing. */
  public void add(ConsumerLoop.EarlyCommit commit) {
    earlyCommits.add(commit);
  }

  /** Remembers a failure that is passed over. */
  public void add(ConsumerLoop.SkippedFailure failure) {
    skippedFailures.add(failure);
  }

  /** Remembers records that go to another thread. */
  public void add(ConsumerLoop.HandOver handOver) {
    handOvers.add(handOver);
  }

  /** Says that the code sets the positions of the consumer. */
  public void markKeepingPositions() {
    keepsPositions = true;
  }

  /** Returns whether the code sets the positions of the consumer. */
  public boolean keepsPositions() {
    return keepsPositions || consumer.filter(ClientFact::keepsPositions).isPresent();
  }

  public List<ConsumerLoop.EarlyCommit> earlyCommits() {
    return List.copyOf(earlyCommits);
  }

  public List<ConsumerLoop.SkippedFailure> skippedFailures() {
    return List.copyOf(skippedFailures);
  }

  /** Returns what other threads get. */
  public List<ConsumerLoop.HandOver> handOvers() {
    return List.copyOf(handOvers);
  }

  /** Says that {@code condition} chooses a mode in which the code commits nothing. */
  public void markModeWithoutCommit(Site condition) {
    modeWithoutCommit = Optional.of(condition);
  }

  public Optional<Site> modeWithoutCommit() {
    return modeWithoutCommit;
  }
}
