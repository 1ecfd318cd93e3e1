package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.LibraryParts;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a gap of each setter on a container, factory, error handler or recoverer that is neither
 * modeled nor known to be harmless.
 */
final class ContainerSetters implements CallObserver {

  /** When each setter is harmless. */
  private static final Map<String, Condition> TABLE =
      DataTable.lines(ContainerSetters.class, "container-setters.txt").stream()
          .map(line -> List.of(line.split(" +", -1)))
          .flatMap(words ->
              words.stream().skip(1).map(name -> Map.entry(name, Condition.valueOf(words.get(0)))))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private enum Condition {
    MODELED,
    HARMLESS,
    IF_TRUE,
    IF_KNOWN,
    IF_READING
  }

  /** The gaps, by the attribute with which each marks the object that the setter has changed. */
  private final Map<String, Grounds> gaps = new HashMap<>();

  private final Map<String, Site> setters = new HashMap<>();

  /** The setters that have run while the factory of a listener was created. */
  private final Set<Site> applied = new HashSet<>();

  @Override
  public boolean concerns(String type, String method) {
    return LibraryName.CONTAINER_SETTER.matches(method);
  }

  @Override
  public void observe(Invocation call) {
    if (call.receiver().isEmpty()) {
      return;
    }
    AbstractValue receiver = LibraryParts.orWhole(call.receiver().get(), call.state());
    boolean ofContainer =
        call.state().objects(receiver, LibraryObject.class).stream()
            .map(object -> object.type().name())
            .anyMatch(type ->
                type.startsWith(SpringTypes.KAFKA + "listener.")
                    || type.equals(SpringTypes.CONTAINER_FACTORY));
    if (ofContainer) {
      Execution at = Execution.of(call);
      String mark = call.method() + " at " + call.site();
      setters.put(mark, call.site());
      if (!isHarmless(call)) {
        gaps.put(mark, gap(call.site(), call.method() + "()"));
      }
      at.setAttribute(
          at.attribute(receiver, SpringTypes.OWNER_ATTRIBUTE).orElse(receiver),
          mark,
          AbstractValue.opaque());
    }
  }

  private static Grounds gap(Site site, String setting) {
    return Grounds.open(
        Grounds.Doubt.LOSS_AND_DUPLICATE,
        site,
        "It is not known how %s changes what the container delivers, retries and commits."
            .formatted(setting),
        "Review it, or keep the default and move its logic into the listener.");
  }

  private static boolean isHarmless(Invocation call) {
    Condition condition = TABLE.get(call.method());
    return condition != null
        && switch (condition) {
          case MODELED, HARMLESS -> true;
          case IF_TRUE -> call.argumentOrOpaque(0).isKnown(true);
          case IF_KNOWN -> call.arguments().stream().allMatch(type -> type.text().isPresent());
          case IF_READING -> onlyReads(call.argumentOrOpaque(0), call.state());
        };
  }

  /**
   * Returns whether the code of a callback is in the sources, and only reads, compares and logs.
   */
  private static boolean onlyReads(AbstractValue callback, State state) {
    List<Expression> code = new ArrayList<>();
    TreeWalk walk = new TreeWalk(code::add);
    Optional<Instance> object = state.object(callback, Instance.class);
    if (state.object(callback, Closure.class).map(Closure::code).orElse(null)
        instanceof Expression.Lambda lambda) {
      walk.visit(lambda.body());
    } else if (object.isPresent()) {
      object.get().type().lineage().stream()
          .flatMap(type -> type.declaration().methods().stream())
          .flatMap(method -> method.body().stream())
          .forEach(walk::visit);
    } else {
      return false;
    }
    return code.stream().allMatch(each -> !(each instanceof Expression.Call call) || reads(call));
  }

  /**
   * A filter that marks records as seen loses them on a redelivery, so its code must be in view.
   */
  private static boolean namesReadingBean(AnnotationValue name, SpringBeans beans) {
    List<SpringBeans.Bean> named = name.text().map(beans::named).orElse(List.of());
    return !named.isEmpty()
        && named.stream()
            .flatMap(bean -> bean.method().declaration().body().stream())
            .allMatch(body ->
                TreeWalk.find(Expression.Lambda.class, body).findAny().isPresent()
                    && TreeWalk.find(Expression.Creation.class, body).findAny().isEmpty()
                    && TreeWalk.find(Expression.Call.class, body)
                        .allMatch(ContainerSetters::reads));
  }

  private static boolean reads(Expression.Call call) {
    return Reporting.isReport(call.name())
        || LibraryName.COMPARING_METHOD.matches(call.name())
        || (call.arguments().isEmpty() && Guess.FILTER_GETTER.matches(call.name()))
        || call.scope().map(ConstantNames::of).filter("MDC"::equals).isPresent();
  }

  /**
   * Returns the gaps of the setters that code calls on a factory which it is given, as in a {@code
   * PostConstruct} method. They can change the container of any listener.
   */
  Grounds gapsOfInjectedFactories(SpringBeans beans) {
    return Grounds.all(
        beans.typesMentioning("ConcurrentKafkaListenerContainerFactory").stream()
            .flatMap(type ->
                type.find(Expression.Call.class)
                    .filter(call ->
                        LibraryName.CONTAINER_SETTER.matches(call.name())
                            && TABLE.get(call.name()) != Condition.HARMLESS
                            && !applied.contains(call.site())
                            && isOnGivenFactory(call, type)))
            .map(call -> gap(call.site(), call.name() + "()")));
  }

  private static boolean isOnGivenFactory(Expression.Call call, TypeSymbol type) {
    Expression receiver = call.scope().orElse(call);
    if (receiver instanceof Expression.Call getter
        && getter.name().equals("getContainerProperties")) {
      receiver = getter.scope().orElse(getter);
    }
    String name = ConstantNames.of(receiver);
    return Stream.concat(
            type.declaration().methods().stream()
                .filter(method -> method.site().contains(call.site()))
                .flatMap(method -> method.parameters().stream())
                .filter(parameter -> parameter.name().equals(name))
                .map(parameter -> parameter.type()),
            type.field(name).map(field -> field.declaration().type()).stream())
        .anyMatch(declared -> declared.simpleName().endsWith("KafkaListenerContainerFactory"));
  }

  /** Returns whether something that is not modeled may retry or keep a failed record. */
  static boolean mayHandleFailures(ListenerContainer container, Execution at) {
    return container.annotation().member("containerPostProcessor").isPresent()
        || at.state().objects(container.factory(), LibraryObject.class).stream()
            .flatMap(factory -> factory.attributes().keySet().stream())
            .anyMatch(LibraryName.CONTAINER_FAILURE_SETTER::matches);
  }

  /** Returns the gaps of all that makes up the container of a listener. */
  Grounds gapsOf(
      ListenerContainer container, ErrorHandlers.Found handlers, SpringBeans beans, Execution at) {
    at.state().objects(container.factory(), LibraryObject.class).stream()
        .flatMap(factory -> factory.attributes().keySet().stream())
        .flatMap(attribute -> Stream.ofNullable(setters.get(attribute)))
        .forEach(applied::add);
    Optional<LibraryObject> handler = handlers.library(at);
    Optional<LibraryObject> recoverer = handler.flatMap(known -> DeadLetters.of(known, at));
    Stream<Grounds> ofSetters =
        Stream.of(
                at.state().objects(container.factory(), LibraryObject.class).stream(),
                handler.stream(),
                recoverer.stream())
            .flatMap(objects -> objects)
            .flatMap(object -> object.attributes().keySet().stream().sorted())
            .map(attribute -> gaps.getOrDefault(attribute, Grounds.NONE));
    Stream<Grounds> ofAnnotation =
        Stream.of("filter", "containerPostProcessor")
            .flatMap(name ->
                container
                    .annotation()
                    .member(name)
                    .filter(value -> !name.equals("filter") || !namesReadingBean(value, beans))
                    .map(value -> gap(value.site(), "'" + name + "'"))
                    .stream());
    return Grounds.all(Stream.concat(ofSetters, ofAnnotation))
        .and(recoverer.map(DeadLetters::gapsOf).orElse(Grounds.NONE));
  }
}
