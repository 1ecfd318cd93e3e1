package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bean that Spring Cloud Function can bind.
 *
 * @param method the bean method, or the function's own method in a component class
 * @param isFactory whether {@code method} makes the function instead of being it
 * @param signature the functional interface with its type arguments
 */
record FunctionBean(MethodSymbol method, boolean isFactory, JavaType signature) {
  private static final String PACKAGE = "java.util.function.";

  /** The number of inputs of each functional interface. */
  private static final Map<String, Integer> ARITIES =
      Map.of(
          PACKAGE + "Supplier", 0,
          PACKAGE + "Consumer", 1,
          PACKAGE + "Function", 1,
          PACKAGE + "UnaryOperator", 1,
          PACKAGE + "BiConsumer", 2,
          PACKAGE + "BiFunction", 2);

  private static final String PROFILE = "org.springframework.context.annotation.Profile";
  private static final Set<String> PUBLISHERS = Set.of("Flux", "Mono", "Publisher");
  private static final Set<String> STREAMS = Set.of("KStream", "KTable", "GlobalKTable");

  static boolean isFunctional(JavaType type) {
    return ARITIES.containsKey(type.name());
  }

  static boolean isPublisher(JavaType type) {
    return PUBLISHERS.contains(type.simpleName());
  }

  /** Returns whether the type stands for several bindings, each with a publisher of its own. */
  static boolean isTuple(JavaType type) {
    return type.simpleName().startsWith("Tuple")
        && type.arguments().stream().anyMatch(FunctionBean::isPublisher);
  }

  static boolean isStream(JavaType type) {
    return STREAMS.contains(type.simpleName());
  }

  static int arity(JavaType signature) {
    return ARITIES.getOrDefault(signature.name(), 0);
  }

  /** Returns the type of an input, if it is written. */
  static Optional<JavaType> input(JavaType signature, int index) {
    return signature.arguments().stream().limit(arity(signature)).skip(index).findFirst();
  }

  /** Returns the type of the result, if there is one and it is written. */
  static Optional<JavaType> result(JavaType signature) {
    return signature.arguments().stream()
        .reduce((first, last) -> last)
        .filter(last -> !signature.name().endsWith("Consumer"));
  }

  /** Returns whether the {@code @Profile} on the bean, or on its class, admits {@code profile}. */
  boolean existsIn(SpringProperties profile) {
    return Stream.concat(
            MergedAnnotations.on(method, PROFILE).stream(),
            MergedAnnotations.on(method.owner(), PROFILE).stream())
        .allMatch(annotation ->
            annotation.elements("value").stream()
                .anyMatch(expression -> expression.text().map(profile::accepts).orElse(true)));
  }

  Site site() {
    return method.declaration().nameSite();
  }

  Optional<JavaType> input() {
    return input(signature, 0);
  }

  boolean isSupplier() {
    return arity(signature) == 0;
  }

  /** Returns the number of outputs. A reactive consumer returns {@code Mono<Void>}. */
  int outputs() {
    Optional<JavaType> result = result(signature);
    boolean nothing =
        result
            .flatMap(type ->
                isPublisher(type) ? type.arguments().stream().findFirst() : Optional.of(type))
            .filter(type -> type.simpleName().equals("Void"))
            .isPresent();
    return nothing || signature.name().endsWith("Consumer")
        ? 0
        : result.filter(FunctionBean::isTuple).map(tuple -> tuple.arguments().size()).orElse(1);
  }

  /** Returns the function object, which is created at startup. */
  AbstractValue obtain(FunctionRoots roots, State state, Engine engine) {
    return isFactory ? roots.obtain(method, state) : engine.singleton(method.owner(), state);
  }

  /** Returns what a verdict lacks if the bean method gets the function from a library. */
  Grounds unseenCode() {
    return Grounds.open(
        Grounds.GapKind.UNSEEN_CODE,
        Grounds.Doubt.LOSS_AND_DUPLICATE,
        site(),
        "The function could not be traced to its code.",
        "Return a lambda, or an object that is created in the sources.");
  }

  /** Returns the frame from which it is called inside {@code scopes}. */
  Frame frame(List<Frame.EnclosingScope> scopes) {
    return FunctionRoots.frameIn(
        method.owner(), Optional.of(method).filter(factory -> isFactory), scopes);
  }
}
