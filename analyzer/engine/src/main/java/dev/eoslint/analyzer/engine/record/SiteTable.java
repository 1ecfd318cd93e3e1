package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A table of a {@link Recording}, keyed by source location, name and calling context. A lookup can
 * fall back to the entry with the most similar call path. The name is part of the key because all
 * code of a generated method shares one location.
 */
final class SiteTable<T> {
  private record Context(String name, List<CallStep> path) {}

  private final Map<Site, Map<Context, T>> entries = new HashMap<>();

  /** Returns the entry that is there, or else adds {@code first}. */
  T at(Site site, String name, List<CallStep> path, Supplier<T> first) {
    return entries
        .computeIfAbsent(site, unseen -> new LinkedHashMap<>(2))
        .computeIfAbsent(new Context(name, path), unseen -> first.get());
  }

  Optional<T> exact(Site site, String name, List<CallStep> path) {
    return Optional.ofNullable(of(site).get(new Context(name, path)));
  }

  Optional<T> closest(Site site, List<CallStep> path) {
    return closest(site, path, name -> true);
  }

  Optional<T> closest(Site site, String name, List<CallStep> path) {
    return exact(site, name, path).or(() -> closest(site, path, name::equals));
  }

  private Optional<T> closest(Site site, List<CallStep> path, Predicate<String> named) {
    Comparator<List<CallStep>> closeness =
        Comparator.<List<CallStep>>comparingInt(other -> commonStart(path, other))
            .thenComparingInt(other -> commonEnd(path, other))
            .thenComparingInt(other -> -other.size());
    return of(site).entrySet().stream()
        .filter(entry -> named.test(entry.getKey().name()))
        .max(Comparator.comparing(entry -> entry.getKey().path(), closeness))
        .map(Map.Entry::getValue);
  }

  private Map<Context, T> of(Site site) {
    return entries.getOrDefault(site, Map.of());
  }

  private static int commonStart(List<CallStep> one, List<CallStep> other) {
    int count = 0;
    while (count < Math.min(one.size(), other.size()) && one.get(count).equals(other.get(count))) {
      count++;
    }
    return count;
  }

  private static int commonEnd(List<CallStep> one, List<CallStep> other) {
    int count = 0;
    while (count < Math.min(one.size(), other.size())
        && one.get(one.size() - 1 - count).equals(other.get(other.size() - 1 - count))) {
      count++;
    }
    return count;
  }

  /** Returns the entries of the calling contexts that {@code within} accepts. */
  Stream<T> all(Site site, Predicate<List<CallStep>> within) {
    return of(site).entrySet().stream()
        .filter(entry -> within.test(entry.getKey().path()))
        .map(Map.Entry::getValue);
  }

  /** Returns one entry of each site, in no order. */
  Stream<T> onePerSite() {
    return entries.values().stream().flatMap(contexts -> contexts.values().stream().limit(1));
  }

  List<T> all(Site site, String name) {
    List<T> found = new ArrayList<>();
    for (Map.Entry<Context, T> entry : of(site).entrySet()) {
      if (entry.getKey().name().equals(name)) {
        found.add(entry.getValue());
      }
    }
    return found;
  }
}
