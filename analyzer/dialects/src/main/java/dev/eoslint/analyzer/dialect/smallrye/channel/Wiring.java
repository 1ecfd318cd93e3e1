package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** The places in which Java code reads and writes channels. */
public final class Wiring {

  private final List<Endpoint> endpoints = new ArrayList<>();
  private final List<Mediator> mediators = new ArrayList<>();
  private final List<Site> unnamed = new ArrayList<>();
  private final IdentityHashMap<Variable, Endpoint> injected = new IdentityHashMap<>();

  /**
   * One end of a channel.
   *
   * @param site the annotation that names the channel
   * @param transactional whether {@code KafkaTransactions} is injected there
   */
  public record Endpoint(String channel, Direction direction, Site site, boolean transactional) {}

  /** A method with {@code @Incoming} or {@code @Outgoing} annotations. */
  public record Mediator(MethodSymbol method, List<Endpoint> inputs, List<Endpoint> outputs) {}

  private Wiring() {}

  /** Reads the annotations of the files that import a messaging API. */
  static Wiring of(JavaProject project, BuildProfiles builds) {
    Wiring wiring = new Wiring();
    project.matteringContaining(List.of("microprofile", "smallrye")).stream()
        .filter(file -> project.contentOf(file).contains("reactive.messaging"))
        .flatMap(file -> project.typesIn(file).stream())
        .filter(type -> builds.includes(type, endpointsOf(type)))
        .forEach(wiring::read);
    return wiring;
  }

  private static List<Endpoint> endpointsOf(TypeSymbol type) {
    Wiring alone = new Wiring();
    alone.read(type);
    return alone.endpoints;
  }

  private void read(TypeSymbol type) {
    type.declaration().fields().forEach(field -> readInjection(field, type));
    for (Method method : type.declaration().methods()) {
      method.parameters().forEach(parameter -> readInjection(parameter, type));
      List<Endpoint> inputs = readAll(method, MessagingTypes.INCOMING, Direction.INCOMING, type);
      List<Endpoint> outputs = readAll(method, MessagingTypes.OUTGOING, Direction.OUTGOING, type);
      if (!inputs.isEmpty() || !outputs.isEmpty()) {
        mediators.add(new Mediator(new MethodSymbol(type, method), inputs, outputs));
      }
    }
  }

  private List<Endpoint> readAll(
      Method method, String annotationType, Direction direction, TypeSymbol type) {
    return Annotated.all(method.annotations(), annotationType, type).stream()
        .flatMap(annotation -> add(annotation, direction, false, type).stream())
        .toList();
  }

  private void readInjection(Variable variable, TypeSymbol owner) {
    Annotated.find(variable.annotations(), MessagingTypes.CHANNEL, owner)
        .flatMap(annotation -> {
          String type = owner.resolve(variable.type()).name();
          return add(
              annotation,
              MessagingTypes.isEmitter(type) ? Direction.OUTGOING : Direction.INCOMING,
              type.equals(MessagingTypes.TRANSACTIONS),
              owner);
        })
        .ifPresent(endpoint -> injected.put(variable, endpoint));
  }

  private Optional<Endpoint> add(
      Annotation annotation, Direction direction, boolean transactional, TypeSymbol owner) {
    Optional<Endpoint> endpoint =
        AnnotationValue.of(annotation, "value", owner)
            .flatMap(AnnotationValue::text)
            .map(name -> new Endpoint(name, direction, annotation.site(), transactional));
    endpoint.ifPresentOrElse(endpoints::add, () -> unnamed.add(annotation.site()));
    return endpoint;
  }

  List<Endpoint> endpoints() {
    return List.copyOf(endpoints);
  }

  /** Returns the places that read or write one channel. */
  public List<Endpoint> endpoints(Direction direction, String channel) {
    return endpoints.stream()
        .filter(endpoint -> endpoint.direction() == direction && endpoint.channel().equals(channel))
        .toList();
  }

  /** Returns the methods that read {@code channel}. */
  public List<Mediator> readersOf(String channel) {
    return mediators.stream()
        .filter(mediator ->
            mediator.inputs().stream().anyMatch(input -> input.channel().equals(channel)))
        .toList();
  }

  /** Returns the annotations whose channel is a constant from outside the sources. */
  List<Site> unnamed() {
    return List.copyOf(unnamed);
  }

  /** Returns the channel that a field or parameter gets injected. */
  public Optional<Endpoint> injectedInto(Variable variable) {
    return Optional.ofNullable(injected.get(variable));
  }
}
