package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.mapper.MapperFiles;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds code that takes the rows with some status and moves them on, as the relay of an outbox
 * does. It reads syntax, since a job that has nothing to do with Kafka is never interpreted.
 */
final class StatusWorkers {
  /** How many calls may lie between a worker and its query, or its change. */
  private static final int DEEPEST = 3;

  private final Map<Store, List<StatusUse>> uses = new HashMap<>();
  private final Map<MethodSymbol, List<MethodSymbol>> callers = new HashMap<>();

  /** Returns the query of such a worker. The methods that lead to {@code writer} are none. */
  Optional<Site> of(Store store, String column, String status, Frame writer) {
    String name = WriteDetails.columnName(column);
    List<StatusUse> all =
        uses.computeIfAbsent(store, first -> usesOf(store, writer.type().project()));
    return all.stream()
        .filter(use -> use.selects() && use.column().equals(name) && use.values().contains(status))
        .filter(query -> {
          Set<MethodSymbol> workers = leadingTo(query, writer);
          return all.stream()
              .filter(use -> !use.selects() && !use.values().contains(status))
              .filter(change -> change.column().isEmpty() || change.column().equals(name))
              .anyMatch(change -> !Collections.disjoint(workers, leadingTo(change, writer)));
        })
        .map(query -> query.code().expression().site())
        .min(Site::compareTo);
  }

  private Set<MethodSymbol> leadingTo(StatusUse use, Frame writer) {
    Set<MethodSymbol> found = new HashSet<>();
    List<MethodSymbol> level = use.code().method().stream().toList();
    for (int depth = 0; depth <= DEEPEST; depth++) {
      level = level.stream().filter(it -> !writer.entered().contains(it) && found.add(it)).toList();
      if (depth < DEEPEST) {
        level = level.stream().flatMap(method -> callersOf(method).stream()).toList();
      }
    }
    return found;
  }

  private List<MethodSymbol> callersOf(MethodSymbol method) {
    return callers.computeIfAbsent(
        method,
        first ->
            method
                .callsIn(method.owner().project().filesContaining(method.declaration().name()))
                .flatMap(call -> call.method().stream())
                .distinct()
                .toList());
  }

  /** Searches the classes that name the store, and those that use a repository among them. */
  private static List<StatusUse> usesOf(Store store, JavaProject project) {
    List<TypeSymbol> naming =
        store.names().stream()
            .flatMap(
                name -> Stream.of(name, Words.inSnakeCase(name), name.toUpperCase(Locale.ROOT)))
            .distinct()
            .flatMap(project::ownTypesMentioning)
            .toList();
    MapperFiles mappers = new MapperFiles(project);
    return Stream.concat(
            naming.stream(),
            naming.stream()
                .filter(TypeSymbol::isInterface)
                .flatMap(type -> project.ownTypesMentioning(type.declaration().name())))
        .distinct()
        .flatMap(TypeSymbol::declaredMethods)
        .flatMap(method -> method.partsOf(Expression.class))
        .flatMap(code -> StatusUse.of(code, store, mappers))
        .toList();
  }
}
