package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** One loop that polls, as it was seen over all executions. */
public final class LoopFact {

  private final Site poll;
  private final Optional<ClientFact> consumer;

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

  /** Says that the code sets the positions of the consumer. */
  public void markKeepingPositions() {
    keepsPositions = true;
  }

  /** Returns whether the code sets the positions of the consumer. */
  public boolean keepsPositions() {
    return keepsPositions || consumer.filter(ClientFact::keepsPositions).isPresent();
  }

  /** Says that {@code condition} chooses a mode in which the code commits nothing. */
  public void markModeWithoutCommit(Site condition) {
    modeWithoutCommit = Optional.of(condition);
  }

  public Optional<Site> modeWithoutCommit() {
    return modeWithoutCommit;
  }
}
