package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Value;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names by which an application has looked for variables. Only their letters and digits count,
 * which covers the relaxed spellings of all frameworks. Thread-safe.
 */
public final class VariableReads {
  private final Searches searches;
  private final Searches forMeaning;

  private record Searches(Set<String> names, Set<String> parts) {
    Searches() {
      this(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
    }

    boolean find(String variable) {
      String name = Words.joined(variable);
      return names.contains(name) || parts.stream().anyMatch(name::contains);
    }
  }

  public VariableReads() {
    this(new Searches(), new Searches());
  }

  private VariableReads(Searches searches, Searches forMeaning) {
    this.searches = searches;
    this.forMeaning = forMeaning;
  }

  /**
   * Returns a view for searches whose results never show where a variable is set. For them, a value
   * that two files repeat is no difference.
   */
  public VariableReads forMeaning() {
    return new VariableReads(forMeaning, forMeaning);
  }

  /** Notes a search for one variable or property. */
  public void addName(String name) {
    searches.names.add(Words.joined(name));
  }

  /** Notes a search that can find any variable with this text in its name. */
  public void addPart(String part) {
    searches.parts.add(Words.joined(part));
  }

  /** Notes a search that can find any variable. */
  public void addAll() {
    searches.parts.add("");
  }

  /** Returns whether all searches find the same in both sets of variables. */
  public boolean findTheSameIn(Map<String, Value> one, Map<String, Value> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream())
        .filter(name -> !Objects.equals(one.get(name), other.get(name)))
        .noneMatch(name ->
            searches.find(name)
                || (forMeaning.find(name) && !meanTheSame(one.get(name), other.get(name))));
  }

  private static boolean meanTheSame(@Nullable Value one, @Nullable Value other) {
    return one != null && other != null && one.sameMeaning(other);
  }
}
