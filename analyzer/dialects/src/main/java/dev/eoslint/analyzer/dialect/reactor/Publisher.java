package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Trait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code Mono} or {@code Flux}: one operator on top of the publisher before it.
 *
 * @param operator the method that made it
 * @param upstream the publisher that the method was called on; absent for static methods
 * @param arguments what the method was given
 * @param many whether it is a {@code Flux}
 * @param site where the method is called
 */
public record Publisher(
    String operator,
    Optional<AbstractValue> upstream,
    List<AbstractValue> arguments,
    boolean many,
    Site site) {

  static final String MONO = "reactor.core.publisher.Mono";
  public static final String FLUX = "reactor.core.publisher.Flux";

  static final String ELEMENTS = "any number of an element";

  private static final String OPERATOR = "operator";
  private static final String UPSTREAM = "upstream";

  public Publisher {
    arguments = List.copyOf(arguments);
  }

  /** Returns whether {@code type} is a publisher of Reactor. */
  static boolean isPublisher(JavaType type) {
    return type.is(MONO) || type.is(FLUX);
  }

  /** Returns the object that stands for what {@code invocation} makes. */
  static LibraryObject madeBy(Invocation invocation) {
    return new Publisher(
            invocation.method(),
            invocation.receiver(),
            invocation.arguments(),
            makesMany(invocation),
            invocation.site())
        .asObject();
  }

  /** Returns a publisher without an upstream, which a {@link PublisherSource} knows by its name. */
  public static AbstractValue origin(
      String name, List<AbstractValue> arguments, boolean many, Site site, State state) {
    return state.reference(new Publisher(name, Optional.empty(), arguments, many, site).asObject());
  }

  /** Returns such a publisher as the result of {@code call}. */
  public static AbstractValue origin(
      String name, List<AbstractValue> arguments, boolean many, Invocation call) {
    return origin(name, arguments, many, call.site(), call.state());
  }

  /** Returns a {@code Flux} of which each element can be {@code element}. */
  public static AbstractValue fluxOf(AbstractValue element, Site site, State state) {
    return origin(ELEMENTS, List.of(element), true, site, state);
  }

  /** Returns the publisher at the start of the chain that {@code value} ends. */
  public static Optional<Publisher> originOf(AbstractValue value, State state) {
    return Stream.iterate(
            of(value, state),
            Optional::isPresent,
            each -> each.flatMap(Publisher::upstream).flatMap(upstream -> of(upstream, state)))
        .limit(Subscription.DEEPEST)
        .flatMap(Optional::stream)
        .filter(each -> each.upstream().isEmpty())
        .findFirst();
  }

  private static Optional<Publisher> of(AbstractValue value, State state) {
    return state.object(value, LibraryObject.class).flatMap(Publisher::of);
  }

  /** Returns where the function at {@code index} is written, or else the operator. */
  public Site functionSite(int index, State state) {
    return argument(index)
        .flatMap(code -> state.object(code, Closure.class))
        .map(closure -> closure.code().site())
        .orElse(site);
  }

  private LibraryObject asObject() {
    Map<String, AbstractValue> attributes = new LinkedHashMap<>();
    attributes.put(OPERATOR, AbstractValue.of(Value.known(operator)));
    upstream.ifPresent(before -> attributes.put(UPSTREAM, before));

    return new LibraryObject(JavaType.library(many ? FLUX : MONO), Optional.of(site), attributes)
        .withArguments(arguments);
  }

  private static boolean makesMany(Invocation invocation) {
    ReactiveOperator operator = ReactiveOperator.ofReactor(invocation.method());
    if (invocation.receiver().isPresent() && invocation.isOn(FLUX)) {
      return !operator.is(Trait.MONO);
    }
    return invocation.isOn(FLUX) || operator.is(Trait.FLUX);
  }

  /** Returns the publisher that {@code object} stands for, unless other semantics made it. */
  static Optional<Publisher> of(LibraryObject object) {
    Optional<String> operator =
        isPublisher(object.type())
            ? object.attribute(OPERATOR).flatMap(AbstractValue::text)
            : Optional.empty();
    return operator.map(method ->
        new Publisher(
            method,
            object.attribute(UPSTREAM),
            object.arguments(),
            object.type().is(FLUX),
            object.creation().orElseThrow()));
  }

  /** Returns whether {@code value} can be a publisher of Reactor. */
  public static boolean isPublisher(AbstractValue value, State state) {
    return state.objects(value, LibraryObject.class).stream()
        .anyMatch(object -> isPublisher(object.type()));
  }

  /** Returns what the operator does. */
  public Kind kind() {
    return ReactiveOperator.ofReactor(operator).kind();
  }

  /** Returns the argument at {@code index}. */
  public Optional<AbstractValue> argument(int index) {
    return index >= 0 && index < arguments.size()
        ? Optional.of(arguments.get(index))
        : Optional.empty();
  }

  /** Returns the last argument, if there is any. */
  public Optional<AbstractValue> lastArgument() {
    return argument(arguments.size() - 1);
  }
}
