package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Models a stream whose source is a {@code Spliterator} or {@code Iterator} that the analyzed
 * project implements, and whose code may poll a consumer or begin a transaction. That code is
 * interpreted where the stream is created, since all stream operations are interpreted eagerly.
 */
final class ProjectStreams implements LibrarySemantics {

  private static final Set<String> SOURCES =
      Set.of(
          "java.util.Spliterator",
          "java.util.Spliterators.AbstractSpliterator",
          "java.util.Iterator");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.calls("java.util.stream.StreamSupport", "stream")) {
      return traverse("java.util.stream.Stream", invocation);
    }
    return invocation.isOn("java.util.Spliterators")
        ? traverse("java.util.Spliterator", invocation)
        : Optional.empty();
  }

  private static Optional<AbstractValue> traverse(String resultType, Invocation invocation) {
    Optional<TypeSymbol> type =
        invocation
            .argumentAs(0, Instance.class)
            .map(Instance::type)
            .filter(each -> !Collections.disjoint(each.superTypeNames(), SOURCES));
    if (type.isEmpty()) {
      return Optional.empty();
    }
    List<AbstractValue> data = new ArrayList<>(List.of(invocation.argumentOrOpaque(0)));
    if (invocation.isOn("java.util.Spliterators")) {
      data.add(run(type.get(), "hasNext", 0, invocation));
      data.add(run(type.get(), "next", 0, invocation));
    } else {
      // Only a parallel stream splits its source.
      if (!invocation.argumentOrOpaque(1).isKnown(false)) {
        data.add(run(type.get(), "trySplit", 0, invocation));
      }
      data.add(run(type.get(), "tryAdvance", 1, invocation));
    }
    forgetPathsWithoutElements(invocation.state());
    return Optional.of(
        new AbstractValue.Opaque(
            Optional.of(JavaType.library(resultType).withArguments(elementTypes(type.get()))),
            Sources.ofAll(data, invocation.state())));
  }

  /**
   * A source that begins a transaction on only some paths is likely to yield elements on just
   * these, so the other paths prove nothing about the steps that follow.
   */
  private static void forgetPathsWithoutElements(State state) {
    for (int id : state.protocol().idsOf(status -> status.isOfClient() && status.isUnfinished())) {
      state.changeStatuses(id, status -> status.isUnfinished() ? status : status.afterUnseenUse());
    }
  }

  private static AbstractValue run(TypeSymbol type, String name, int count, Invocation call) {
    return type.methods(name, count).stream()
        .filter(method -> method.declaration().body().isPresent() && call.state().isReachable())
        .findFirst()
        .map(method ->
            call.engine()
                .invoke(
                    method,
                    call.argumentOrOpaque(0),
                    Collections.nCopies(count, AbstractValue.opaque()),
                    call.state(),
                    call.frame(),
                    call.site()))
        .orElseGet(AbstractValue::opaque);
  }

  private static List<JavaType> elementTypes(TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(declaring ->
            declaring.superTypes().stream()
                .filter(parent -> SOURCES.contains(parent.name()))
                .map(parent -> TypeArguments.seenFrom(type, declaring, parent)))
        .findFirst()
        .map(JavaType::arguments)
        .orElseGet(List::of);
  }
}
