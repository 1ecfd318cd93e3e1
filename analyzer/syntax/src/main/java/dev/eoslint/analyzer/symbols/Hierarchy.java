package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds subtypes. The outlines of files tell by simple names where they can be, so that a file that
 * only uses a type is not parsed.
 */
final class Hierarchy {

  private final JavaProject project;

  private final Map<String, List<Candidate>> children = new HashMap<>();
  private final Map<String, List<Candidate>> descendants = new HashMap<>();
  private final Map<SourceFile, Map<String, List<TypeSymbol>>> typesByName = new HashMap<>();

  Hierarchy(JavaProject project) {
    this.project = project;
  }

  /** A type that extends or implements something of the name in question. */
  private record Candidate(SourceFile file, String name) {}

  /** Returns the subtypes of {@code type}, nearest first, and parses them as they are taken. */
  Stream<TypeSymbol> subtypesOf(TypeSymbol type, Predicate<SourceFile> among) {
    return descendants.computeIfAbsent(type.declaration().name(), this::findDescendants).stream()
        .filter(candidate -> among.test(candidate.file()))
        .flatMap(this::symbols)
        .filter(subtype -> !subtype.equals(type) && subtype.lineage().contains(type));
  }

  boolean hasChild(JavaType type, Predicate<SourceFile> among) {
    return findChildren(type.simpleName(), among).stream()
        .flatMap(this::symbols)
        .anyMatch(child -> child.superTypeNames().contains(type.name()));
  }

  private Stream<TypeSymbol> symbols(Candidate candidate) {
    return typesByName
        .computeIfAbsent(
            candidate.file(),
            file ->
                project.typesIn(file).stream()
                    .collect(Collectors.groupingBy(symbol -> symbol.declaration().name())))
        .getOrDefault(candidate.name(), List.of())
        .stream();
  }

  private List<Candidate> findDescendants(String name) {
    Set<Candidate> found = new LinkedHashSet<>();
    Set<String> names = new HashSet<>(Set.of(name));
    Deque<String> open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      for (Candidate child :
          children.computeIfAbsent(open.remove(), parent -> findChildren(parent, file -> true))) {
        found.add(child);
        if (names.add(child.name())) {
          open.add(child.name());
        }
      }
    }
    return List.copyOf(found);
  }

  private List<Candidate> findChildren(String name, Predicate<SourceFile> among) {
    List<Candidate> found = new ArrayList<>();
    Predicate<SourceFile> inherits = project.sources().perhapsInheriting(name);
    for (SourceFile file : project.sources().javaFilesPerhapsContaining(name)) {
      if (among.test(file) && inherits.test(file)) {
        project.frontend().declarations(file).types().stream()
            .filter(header -> header.superTypes().contains(name))
            .forEach(header -> found.add(new Candidate(file, header.name())));
      }
    }
    return found;
  }
}
