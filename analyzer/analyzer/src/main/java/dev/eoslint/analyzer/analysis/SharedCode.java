package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.engine.entry.ClientCallers;
import dev.eoslint.analyzer.engine.entry.EntryPoints;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The client code on a unit's class path that belongs to other units.
 *
 * <p>A unit analyses such a file as a whole once it uses any of it: one method may commit or close
 * what another one began. Helpers that keep no client are independent, so a unit analyses only
 * those that it calls.
 */
final class SharedCode {
  private final JavaProject project;
  private final ClientCallers callers;
  private final Predicate<SourceFile> own;
  private final OtherServices services;
  private final List<SourceFile> unused;
  private final Set<SourceFile> runUncalled;
  private final Set<MethodSymbol> helpers = new HashSet<>();

  SharedCode(
      JavaProject project,
      EntryPoints entries,
      Predicate<SourceFile> own,
      Predicate<SourceFile> started,
      OtherServices services,
      List<String> clientTypes) {
    this.project = project;
    this.callers = entries.callers();
    this.own = own;
    this.services = services;
    this.unused = new ArrayList<>(entries.files().stream().filter(own.negate()).toList());
    this.runUncalled =
        unused.stream().filter(started.or(this::callsBack)).collect(Collectors.toSet());
    for (SourceFile file : List.copyOf(unused)) {
      List<MethodSymbol> methods = entries.in(file);
      if (!runUncalled.contains(file)
          && methods.stream().allMatch(method -> isHelper(method, clientTypes))) {
        helpers.addAll(methods);
        unused.remove(file);
      }
    }
  }

  /** A framework may call an annotated method without the application doing so. */
  private boolean isHelper(MethodSymbol method, List<String> clientTypes) {
    return (method.declaration().isStatic() || method.declaration().annotations().isEmpty())
        && method.owner().lineage().stream()
            .flatMap(SharedCode::fieldTypes)
            .noneMatch(type ->
                clientTypes.contains(type.simpleName())
                    || type.symbol().filter(callers::containsMemberOf).isPresent());
  }

  /** Returns where the shared helpers among {@code executed} are declared. */
  Set<Site> helpersAmong(Set<MethodSymbol> executed) {
    return executed.stream()
        .filter(method -> helpers.contains(method) || isSharedWithoutClient(method))
        .map(method -> method.declaration().nameSite())
        .collect(Collectors.toSet());
  }

  /** Its own unit would take such a method for a handler that no pipeline runs. */
  private boolean isSharedWithoutClient(MethodSymbol method) {
    return !callers.contains(method)
        && method
            .owner()
            .source()
            .filter(file -> file.matters() && !file.isInLibrary() && !own.test(file))
            .isPresent();
  }

  /**
   * Returns the annotated methods of the files that the unit extends or starts. They run with its
   * own, or an override that they call would first run without its caller.
   */
  Stream<MethodSymbol> calledByFramework(EntryPoints entries) {
    return unused.stream()
        .filter(file ->
            runUncalled.contains(file) && !file.isInLibrary() && !services.keepToThemselves(file))
        .flatMap(file -> entries.in(file).stream())
        .filter(method ->
            method.declaration().annotations().stream()
                .anyMatch(each -> !each.simpleName().equals("Override")));
  }

  /** Returns the files that the unit has called, extends or starts, each of them only once. */
  List<SourceFile> takeUsed(Set<MethodSymbol> executed) {
    Set<String> called =
        executed.stream()
            .filter(callers::contains)
            .map(method -> method.owner().file().path())
            .collect(Collectors.toSet());
    List<SourceFile> used =
        unused.stream()
            .filter(file -> called.contains(file.path()) || runUncalled.contains(file))
            .toList();
    unused.removeAll(used);
    // A call on an interface also enters the implementation that only another service creates.
    return used.stream().filter(file -> !services.keepToThemselves(file)).toList();
  }

  /**
   * A shared poll loop reaches the application through a subclass, or through a handler in a field.
   */
  private boolean callsBack(SourceFile file) {
    return project.typesIn(file).stream()
        .filter(callers::containsMemberOf)
        .flatMap(type -> Stream.concat(Stream.of(JavaType.of(type)), fieldTypes(type)))
        .anyMatch(type -> project.isExtendedIn(type, own));
  }

  private static Stream<JavaType> fieldTypes(TypeSymbol type) {
    return type.declaration().fields().stream()
        .map(field -> type.resolve(field.type()))
        .map(declared -> declared.elementType().orElse(declared));
  }
}
