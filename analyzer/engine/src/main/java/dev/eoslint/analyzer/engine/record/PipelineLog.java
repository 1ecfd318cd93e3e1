package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A merged view of the recordings of all executions of one Kafka pipeline, over all calling
 * contexts. It tells whether a call was ever reached and whether a condition always had the same
 * outcome, from which {@link SkippedCode} finds dead branches.
 */
public final class PipelineLog {
  private final List<Recording> recordings;
  private final Set<Site> otherLoops;
  private final Map<Site, Boolean> reached = new HashMap<>();

  /** All sites of a method share its call paths. */
  private final Map<List<CallStep>, Boolean> ownPaths = new HashMap<>();

  /**
   * Leaves out what ran in {@code otherLoops}, the poll loops of other pipelines in the same
   * executions.
   */
  public PipelineLog(List<Recording> recordings, Set<Site> otherLoops) {
    this.recordings = recordings;
    this.otherLoops = otherLoops;
  }

  private <T> Stream<T> at(Site site, Function<Recording, SiteTable<T>> table) {
    return recordings.stream().flatMap(log -> table.apply(log).all(site, this::isOwn));
  }

  private boolean isOwn(List<CallStep> path) {
    return otherLoops.isEmpty()
        || ownPaths.computeIfAbsent(
            path, calls -> calls.stream().map(CallStep::site).noneMatch(this::isElsewhere));
  }

  private boolean isElsewhere(Site call) {
    return otherLoops.stream().anyMatch(loop -> loop.contains(call));
  }

  /** Returns the selectors and the followed calls, which may throw on a decision, by class. */
  Map<TypeSymbol, Set<Site>> placesOfDecisions() {
    Map<TypeSymbol, Set<Site>> places = new HashMap<>();
    for (Recording log : recordings) {
      log.selectors
          .onePerSite()
          .forEach(it -> places.computeIfAbsent(it.type, first -> new HashSet<>()).add(it.site));
      log.calls
          .onePerSite()
          .filter(call -> !call.entered.isEmpty())
          .forEach(it ->
              places.computeIfAbsent(it.frame().type(), first -> new HashSet<>()).add(it.site()));
    }
    return places;
  }

  Stream<Visit> visits(Site call) {
    return at(call, log -> log.calls);
  }

  /** Returns whether the call or the condition at a site was evaluated. */
  boolean reaches(Site site) {
    return reached.computeIfAbsent(
        site,
        first ->
            visits(site).findAny().isPresent()
                || at(site, log -> log.selectors).findAny().isPresent());
  }

  /** Returns the outcome of a condition, or whether a case is entered, if it never differed. */
  Optional<Boolean> outcome(Site condition) {
    List<Recording.Outcomes> seen = at(condition, log -> log.conditions).toList();
    if (seen.isEmpty()) {
      // Where && or || yields a value, its left side has a value and no outcome.
      List<Value> values = constants(condition, condition);
      return values.size() == 1
          ? values.get(0).text().filter(Set.of("true", "false")::contains).map(Boolean::valueOf)
          : Optional.empty();
    }
    boolean held = seen.stream().anyMatch(each -> each.held);
    return held == seen.stream().anyMatch(each -> each.failed)
        ? Optional.empty()
        : Optional.of(held);
  }

  /** Returns the values of a part of a selector; none unless it was a constant in each context. */
  List<Value> constants(Site selector, Site part) {
    Map<String, Value> byText = new TreeMap<>();
    for (Selector seen : at(selector, log -> log.selectors).toList()) {
      Optional<Value> constant = seen.constantAt(part);
      if (constant.isEmpty()) {
        return List.of();
      }
      byText.putIfAbsent(constant.get().display(), constant.get());
    }
    return List.copyOf(byText.values());
  }
}
