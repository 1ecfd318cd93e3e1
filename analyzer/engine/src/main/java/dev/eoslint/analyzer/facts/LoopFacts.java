package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects what poll loops do with records and offsets. What is kept by object id only means
 * something within one execution.
 */
public final class LoopFacts {

  private final Map<List<Object>, LoopFact> loops = new LinkedHashMap<>();
  private final Set<Site> commits = new HashSet<>();

  private final Set<Site> passedOn = new LinkedHashSet<>();

  private final Set<Integer> positioned = new HashSet<>();

  void startExecution() {

    positioned.clear();
  }

  /** Returns the loop in which {@code consumer} polls at {@code poll}. */
  public LoopFact loop(Optional<ClientFact> consumer, Site poll) {
    List<Object> key = List.of(poll, consumer.map(ClientFact::creation).map(Object.class::cast));
    return loops.computeIfAbsent(key, each -> new LoopFact(poll, consumer));
  }

  /** Remembers a commit. */
  public void addCommit(Site commit) {
    commits.add(commit);
  }

  /** Says that the code sets positions of the consumer {@code id}. */
  public void markPositioned(int id) {
    positioned.add(id);
  }

  /** Returns whether the code is seen to set positions of the consumer {@code id}. */
  public boolean isPositioned(int id) {
    return positioned.contains(id);
  }

  /** Says that code out of view gets hold of the consumer that is created at {@code creation}. */
  public void markPassedOn(Site creation) {
    passedOn.add(creation);
  }

  public List<LoopFact> loops() {
    return List.copyOf(loops.values());
  }

  public boolean isCommit(Site call) {
    return commits.contains(call);
  }

  public List<Site> passedOn() {
    return List.copyOf(passedOn);
  }
}
