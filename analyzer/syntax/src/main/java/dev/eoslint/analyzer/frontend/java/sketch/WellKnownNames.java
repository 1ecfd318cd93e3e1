package dev.eoslint.analyzer.frontend.java.sketch;

import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One section of the table of names that are understood without an import or declaration. */
final class WellKnownNames {
  static final WellKnownNames TYPES = new WellKnownNames("types");
  static final WellKnownNames MEMBERS = new WellKnownNames("members");
  static final WellKnownNames METHODS = new WellKnownNames("methods");
  static final WellKnownNames VARIABLES = new WellKnownNames("variables");

  private record Meaning(String form, String owner, List<String> companions) {}

  private final Map<String, List<Meaning>> byName = new HashMap<>();
  private final Set<String> owners = new HashSet<>();

  private WellKnownNames(String section) {
    for (String row : DataTable.list(WellKnownNames.class, "well-known-names.txt", section)) {
      String[] sides = row.split(": ", 2);
      List<String> head = List.of(sides[0].split(" ", -1));
      List<String> companions = head.subList(Math.min(2, head.size()), head.size());
      owners.add(head.get(0));
      for (String form : sides[1].split(" ", -1)) {
        int end = form.endsWith(">") ? form.indexOf('<') : form.length();
        byName
            .computeIfAbsent(
                form.substring(form.startsWith("@") ? 1 : 0, end), name -> new ArrayList<>())
            .add(new Meaning(form, head.get(0), companions));
      }
    }
  }

  /** Returns the words of a file as the table's conditions spell them. */
  static Set<String> wordsIn(Tokens tokens) {
    return IntStream.range(0, tokens.count())
        .filter(tokens::isWord)
        .mapToObj(token -> (tokens.kind(token - 1) == '@' ? "@" : "") + tokens.text(token))
        .collect(Collectors.toSet());
  }

  boolean has(String name) {
    return byName.containsKey(name);
  }

  boolean hasOwner(String owner) {
    return owners.contains(owner);
  }

  boolean isIn(String owner, String name) {
    return meanings(name).anyMatch(meaning -> meaning.owner().equals(owner));
  }

  /**
   * Returns the package or type that {@code name} belongs to where a file with these words writes
   * it as {@code form}.
   */
  Optional<String> ownerOf(String name, String form, Set<String> words) {
    return (form.startsWith("@") ? Stream.of(form) : Stream.of(form, name))
        .flatMap(sought -> meanings(name).filter(meaning -> meaning.form().equals(sought)))
        .filter(meaning ->
            meaning.companions().isEmpty()
                || meaning.companions().stream().anyMatch(words::contains))
        .map(Meaning::owner)
        .findFirst();
  }

  private Stream<Meaning> meanings(String name) {
    return byName.getOrDefault(name, List.of()).stream();
  }
}
