package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.source.Reachable;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The callbacks that exist at a point of an execution and make one step of a transaction. A library
 * may have run them at any time, so no error can rest on that step being absent.
 */
final class PendingCallbacks {
  private static final String BEGIN = ProducerCall.Kind.BEGIN.method();
  private static final String COMMIT = ProducerCall.Kind.COMMIT.method();

  private record Callback(Site code, TypeSymbol owner, Set<String> calls) {}

  private PendingCallbacks() {}

  /** Returns whether a callback, other than those that lead to {@code next}, makes {@code step}. */
  static boolean mayPrecede(ProducerCall.Kind step, int producer, Invocation next) {
    List<Site> running =
        Stream.concat(Stream.of(next.site()), next.frame().path().stream().map(CallStep::site))
            .toList();
    return making(step, producer, next.state())
        .anyMatch(callback -> running.stream().noneMatch(callback.code()::contains));
  }

  /** Returns whether a callback may commit a transaction that no executed code commits. */
  static boolean mayCommit(ScopeFact transaction, int producer, State state) {
    return transaction.ends().stream()
            .noneMatch(end -> end.outcome() == TransactionEnd.Outcome.COMMITTED)
        && making(ProducerCall.Kind.COMMIT, producer, state).findAny().isPresent();
  }

  /** A callback that runs a whole transaction leaves the producer as it was. */
  private static Stream<Callback> making(ProducerCall.Kind step, int producer, State state) {
    List<TypeSymbol> holders =
        state.objectIds().stream()
            .filter(
                id -> Sources.reachable(new AbstractValue.Reference(id), state).contains(producer))
            .flatMap(id -> state.object(id, HeapObject.Instance.class).stream())
            .map(HeapObject.Instance::type)
            .distinct()
            .toList();
    Stream<Callback> functions =
        state.objectIds().stream()
            .flatMap(id -> state.object(id, HeapObject.Closure.class).stream())
            .map(it -> new Callback(it.code().site(), it.in(), CalledNames.methodsIn(it.code())));
    return Stream.concat(functions, holders.stream().flatMap(PendingCallbacks::hooksOf))
        .filter(
            callback -> {
              Set<String> calls = transitiveCalls(callback, holders);
              return calls.contains(step.method())
                  && !(calls.contains(BEGIN) && calls.contains(COMMIT));
            });
  }

  /**
   * The interpreter knows when the JDK and Kafka call their interfaces, but not other libraries.
   */
  private static Stream<Callback> hooksOf(TypeSymbol type) {
    boolean calledByLibrary =
        type.allSuperTypes()
            .filter(parent -> parent.symbol().isEmpty())
            .anyMatch(
                parent ->
                    Stream.of("java.", "org.apache.kafka.").noneMatch(parent.name()::startsWith));
    return methodsOf(type)
        .filter(
            method ->
                calledByLibrary
                    && !method.isConstructor()
                    && !method.modifiers().contains("private"))
        .map(method -> new Callback(method.site(), type, CalledNames.in(method)));
  }

  private static Set<String> transitiveCalls(Callback callback, List<TypeSymbol> holders) {
    List<Method> methods =
        Stream.concat(Stream.of(callback.owner()), holders.stream())
            .flatMap(PendingCallbacks::methodsOf)
            .toList();
    return Reachable.from(
        callback.calls(),
        name ->
            methods.stream()
                .filter(method -> method.name().equals(name))
                .flatMap(method -> CalledNames.in(method).stream())
                .toList());
  }

  private static Stream<Method> methodsOf(TypeSymbol type) {
    return type.lineage().stream().flatMap(each -> each.declaration().methods().stream());
  }
}
