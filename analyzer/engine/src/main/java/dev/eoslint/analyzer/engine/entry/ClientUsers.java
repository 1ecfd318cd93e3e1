package dev.eoslint.analyzer.engine.entry;

import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the source files that call code which leads to a Kafka client. {@link EntryPoints} adds
 * these files to its candidates, because callers supply the arguments and context of that code.
 */
record ClientUsers(JavaProject project, ClientCallers callers) {

  /** Returns the files that name one of {@code types} and a member of it that leads to a client. */
  Stream<SourceFile> direct(List<TypeSymbol> types, Predicate<SourceFile> among) {
    return types.stream().flatMap(type -> using(type, callers.namesIn(type), among));
  }

  /** Returns the same, and the files that use such a member through a supertype. */
  Stream<SourceFile> virtual(List<TypeSymbol> types, Predicate<SourceFile> among) {
    return types.stream()
        .flatMap(type ->
            type.lineage().stream()
                .flatMap(declared -> using(declared, callers.namesIn(type), among)));
  }

  /** Returns the files that name the type of {@code method}, or one above it, and the method. */
  Stream<SourceFile> of(MethodSymbol method, Predicate<SourceFile> among) {
    return method.owner().lineage().stream()
        .flatMap(type -> using(type, Set.of(method.declaration().name()), among));
  }

  private Stream<SourceFile> using(
      TypeSymbol type, Set<String> members, Predicate<SourceFile> among) {
    if (members.isEmpty()) {
      return Stream.empty();
    }
    Set<String> names = Set.copyOf(members);
    // The words of a compiled class can rule it out before it is decompiled.
    Predicate<SourceFile> mayUse =
        file ->
            !file.isInLibrary()
                || project.sources().perhapsContaining(List.copyOf(names)).test(file);
    return project.filesReferringTo(type, mayUse.and(among)).stream()
        .filter(file -> project.frontend().usesOneOf(file, names));
  }
}
