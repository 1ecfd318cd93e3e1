package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.origin.GeneratedId;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the tables whose stored rows the application sends to Kafka, along with their ids. */
final class PublishedRows {
  /** An entity that this path has saved, which has given it an id. */
  private record Saved(JavaType entity, Store table) implements PathFact {}

  private final Set<Store> tables = new HashSet<>();

  /** Notes the save of an object that the code has not created, such as the body of a request. */
  void saved(AbstractValue entity, Store table, State state) {
    entity.typeIfOpaque().ifPresent(type -> state.addFact(new Saved(type, table)));
  }

  /** Sees a library call. */
  void observe(Invocation call) {
    if (!call.method().startsWith("send") || !LibraryName.KAFKA_SENDER.matches(call.typeName())) {
      return;
    }
    Set<Integer> sources = Sources.ofAll(call.arguments(), call.state());
    GeneratedId.among(sources, call.state())
        .forEach(id -> tables.add(new Store(Optional.empty(), List.of(id.entity()))));
    for (AbstractValue argument : call.arguments()) {
      call.state().allStatuses(Saved.class).stream()
          .filter(saved -> holds(argument, saved.entity, call.state()))
          .forEach(saved -> tables.add(saved.table));
      List<Check> reads = Checks.among(Sources.of(argument, call.state()), call.state());
      // The read of a column also counts as one of its row.
      reads.stream()
          .filter(row -> reads.stream().noneMatch(read -> isOtherColumnOf(row, read)))
          .forEach(row -> tables.add(row.store()));
    }
  }

  private static boolean holds(AbstractValue payload, JavaType entity, State state) {
    return Stream.concat(
            Stream.of(payload),
            Sources.reachable(payload, state).stream()
                .flatMap(id -> state.object(id).stream())
                .flatMap(object -> Sources.parts(object).stream()))
        .flatMap(value -> value.typeIfOpaque().stream())
        .anyMatch(type -> type.name().equals(entity.name()));
  }

  private static boolean isOtherColumnOf(Check row, Check read) {
    return read.readsSameRowAs(row) && read.column().filter(it -> !it.equals("id")).isPresent();
  }

  /** Returns whether a record may hold a row of this table. All code must have run. */
  boolean include(Store table) {
    return tables.stream().anyMatch(table::is);
  }
}
