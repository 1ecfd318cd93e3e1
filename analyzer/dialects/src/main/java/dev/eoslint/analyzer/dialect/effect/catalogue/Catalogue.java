package dev.eoslint.analyzer.dialect.effect.catalogue;

import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The libraries through which applications have effects outside of Kafka.
 *
 * @param rules what methods say or do, by qualified type name
 * @param marks qualified names by what they are marked as: {@code repository}, {@code entities},
 *     {@code names}, ...
 * @param verbs HTTP verbs by the qualified name of the annotation that stands for them; also {@code
 *     METHOD} and {@code LINE} where members of the annotation give the verb
 * @param interceptors families of clients by the qualified name of what can change their requests
 * @param declared what the settings say
 */
public record Catalogue(
    Map<String, TypeRules> rules,
    Map<String, Set<String>> marks,
    Map<String, String> verbs,
    Map<String, String> interceptors,
    List<DeclaredClient> declared) {

  private static final String FOLDER = "/dev/eoslint/analyzer/dialect/effect/libraries/";
  private static final List<String> LIBRARIES =
      List.of(
          "caches",
          "entities",
          "files",
          "http-clients",
          "http-interfaces",
          "http-jdk",
          "http-spring",
          "jdbc",
          "messaging",
          "mongodb",
          "nosql",
          "notifications",
          "payments",
          "redis",
          "rpc",
          "search",
          "sql-libraries",
          "workflows");

  /** Copies the maps. */
  public Catalogue {
    rules = Map.copyOf(rules);
    marks = Map.copyOf(marks);
    verbs = Map.copyOf(verbs);
    interceptors = Map.copyOf(interceptors);
  }

  /** Reads the catalogue that comes with eoslint. */
  public static Catalogue load() {
    return CatalogueReader.read(
        LIBRARIES.stream()
            .flatMap(
                library -> DataTable.lines(Catalogue.class, FOLDER + library + ".txt").stream())
            .collect(Collectors.joining("\n")));
  }

  /** Returns this catalogue with what the settings say, which wins. */
  public Catalogue with(List<DeclaredClient> clients) {
    if (clients.isEmpty()) {
      return this;
    }
    Map<String, TypeRules> all = new HashMap<>(rules);

    for (DeclaredClient client : clients) {
      TypeRules known = all.get(client.type());
      List<CallRule> calls = new ArrayList<>(client.rules());
      if (known != null) {
        calls.addAll(known.rules());
      }
      all.put(
          client.type(),
          new TypeRules(
              known == null ? Receiver.CLIENT : known.receiver(), () -> List.copyOf(calls)));
    }
    return new Catalogue(
        all,
        marks,
        verbs,
        interceptors,
        Stream.concat(declared.stream(), clients.stream()).toList());
  }

  /** Returns whether the settings say something of the type called {@code qualifiedName}. */
  public boolean isDeclared(String qualifiedName) {
    return declared.stream().anyMatch(client -> client.type().equals(keyOf(qualifiedName)));
  }

  /**
   * A simple name in the settings stands for each type of that name that has no rules of its own.
   */
  private String keyOf(String qualifiedName) {
    return rules.containsKey(qualifiedName) || declared.isEmpty()
        ? qualifiedName
        : Words.afterLastDot(qualifiedName);
  }

  /** Returns what the methods of the type called {@code qualifiedName} say or do. */
  public Optional<TypeRules> rulesOf(String qualifiedName) {
    return Optional.ofNullable(rules.get(keyOf(qualifiedName)));
  }

  /** Returns the HTTP verb that the annotation called {@code qualifiedName} stands for. */
  public Optional<String> verbOf(String qualifiedName) {
    return Optional.ofNullable(verbs.get(qualifiedName));
  }

  /** Returns whether {@code qualifiedName} is marked as {@code mark}. */
  public boolean isMarked(String mark, String qualifiedName) {
    return marks.getOrDefault(mark, Set.of()).contains(qualifiedName);
  }

  /** Returns whether the catalogue has anything on {@code qualifiedName}. */
  public boolean knows(String qualifiedName) {
    return rules.containsKey(qualifiedName)
        || verbs.containsKey(qualifiedName)
        || interceptors.containsKey(qualifiedName)
        || marks.values().stream().anyMatch(names -> names.contains(qualifiedName));
  }
}
