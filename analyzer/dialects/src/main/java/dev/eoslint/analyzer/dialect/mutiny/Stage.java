package dev.eoslint.analyzer.dialect.mutiny;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One call of a chain: an operator, or a selector of operators such as {@code onItem()}.
 *
 * @param upstream what the method was called on; absent for static methods
 * @param library the type whose method it is, if another library has deferred the call
 */
record Stage(
    String method,
    Optional<AbstractValue> upstream,
    List<AbstractValue> arguments,
    Optional<String> library,
    Site site) {

  static final String UNI = "io.smallrye.mutiny.Uni";
  static final String MULTI = "io.smallrye.mutiny.Multi";

  /** Calls that are further up a chain, or that a loop has linked in a circle, are unknown. */
  static final int DEEPEST = 80;

  private static final String METHOD = "mutiny method";
  private static final String LIBRARY = "deferred by";
  private static final String UPSTREAM = "upstream";

  /** Returns the object that stands for the result of {@code call}. */
  static AbstractValue madeBy(Invocation call) {
    return madeBy(call, Map.of());
  }

  /** Returns the object that stands for a call of another library, to be made later. */
  static AbstractValue deferred(Invocation call) {
    return madeBy(call, Map.of(LIBRARY, AbstractValue.of(Value.known(call.typeName()))));
  }

  private static AbstractValue madeBy(Invocation call, Map<String, AbstractValue> more) {
    Map<String, AbstractValue> attributes = new LinkedHashMap<>(more);
    attributes.put(METHOD, AbstractValue.of(Value.known(call.method())));
    call.receiver().ifPresent(upstream -> attributes.put(UPSTREAM, upstream));

    return call.state()
        .reference(
            new LibraryObject(JavaType.library(UNI), Optional.of(call.site()), attributes)
                .withArguments(call.arguments()));
  }

  /** Returns the call that made {@code value}, if it is remembered. */
  static Optional<Stage> of(AbstractValue value, State state) {
    return state.object(value, LibraryObject.class).flatMap(Stage::of);
  }

  private static Optional<Stage> of(LibraryObject object) {
    return object
        .attribute(METHOD)
        .flatMap(AbstractValue::text)
        .map(method ->
            new Stage(
                method,
                object.attribute(UPSTREAM),
                object.arguments(),
                object.attribute(LIBRARY).flatMap(AbstractValue::text),
                object.creation().orElseThrow()));
  }

  /** Returns whether {@code value} can be a chain, or a Uni of another library. */
  static boolean isChain(AbstractValue value, State state) {
    return state.objects(value, LibraryObject.class).stream()
        .anyMatch(object -> object.type().is(UNI));
  }

  /** Returns the deferred call that this is, as it is made {@code at}. */
  Optional<Invocation> deferredCall(Execution at) {
    return library.map(type ->
        new Invocation(
            site,
            Optional.of(JavaType.library(type)),
            upstream,
            method,
            arguments,
            at.state(),
            at.frame(),
            at.engine()));
  }

  Kind kind() {
    return ReactiveOperator.of(method).kind();
  }

  /** Returns the call before this one. */
  Optional<Stage> previous(State state) {
    return upstream.flatMap(value -> of(value, state));
  }

  /** Returns this call and those before it, the last one first. */
  Stream<Stage> andEarlier(State state) {
    return Stream.iterate(
            Optional.of(this),
            Optional::isPresent,
            stage -> stage.flatMap(known -> known.previous(state)))
        .limit(DEEPEST)
        .flatMap(Optional::stream);
  }

  /** Returns the origin whose several items reach this operator one by one. */
  Optional<Site> repeatedBy(State state) {
    return andEarlier(state)
        .takeWhile(stage -> !Set.of("collect", "toUni", "ignoreAsUni").contains(stage.method))
        .filter(stage -> Set.of("iterable", "items", "range").contains(stage.method))
        .findFirst()
        .map(Stage::site);
  }

  /** Returns whether the call before this one is one of {@code methods}. */
  boolean follows(State state, String... methods) {
    return previous(state).filter(stage -> List.of(methods).contains(stage.method)).isPresent();
  }

  /** Returns whether it deals with a failure, a timeout or a cancellation. */
  boolean handlesFailure(State state) {
    return method().equals("onFailure") || follows(state, "onFailure", "onCancellation", "after");
  }
}
