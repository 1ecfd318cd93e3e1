package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.MessagingTypes;
import dev.eoslint.analyzer.dialect.smallrye.channel.Wiring;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the declaration of a listener says about its calls.
 *
 * <p>Source: {@code MediatorConfigurationSupport} of SmallRye; {@code
 * QuarkusMediatorConfigurationUtil} for virtual threads.
 */
record Signature(Wiring.Mediator mediator) {

  /** When a message is acknowledged. */
  enum Acknowledgment {
    MANUAL,
    PRE_PROCESSING,
    POST_PROCESSING,
    NONE
  }

  MethodSymbol method() {
    return mediator.method();
  }

  private Optional<JavaType> input() {
    return method().declaration().parameters().stream()
        .findFirst()
        .map(parameter -> method().owner().resolve(parameter.type()));
  }

  private JavaType result() {
    return method().owner().resolve(method().declaration().returnType());
  }

  /** Returns whether it is called once, to return a subscriber or processor. */
  boolean takesNothing() {
    return input().isEmpty();
  }

  boolean takesStream() {
    return input().filter(MessagingTypes::isStream).isPresent();
  }

  boolean takesMessages() {
    return input().filter(Signature::carriesMessages).isPresent();
  }

  boolean takesBatches() {
    return input().filter(MessagingTypes::isBatch).isPresent();
  }

  boolean returnsFuture() {
    return Set.of("Uni", "CompletionStage", "CompletableFuture").contains(result().simpleName());
  }

  private static boolean carriesMessages(JavaType type) {
    JavaType item = MessagingTypes.isStream(type) ? type.elementType().orElse(type) : type;
    return MessagingTypes.isMessage(item.name());
  }

  /** Returns the annotation that overrides the default of the signature. */
  Optional<Annotation> acknowledgmentAnnotation() {
    return annotation(MessagingTypes.ACKNOWLEDGMENT);
  }

  Acknowledgment acknowledgment() {
    return acknowledgmentAnnotation()
        .flatMap(annotation -> annotation.member("value"))
        .flatMap(Signature::strategy)
        .orElseGet(this::defaultAcknowledgment);
  }

  private static Optional<Acknowledgment> strategy(Expression constant) {
    return Stream.of(Acknowledgment.values())
        .filter(each -> constant.lastName().equals(Optional.of(each.name())))
        .findFirst();
  }

  private Acknowledgment defaultAcknowledgment() {
    if (takesStream()) {
      return takesMessages() && carriesMessages(result())
          ? Acknowledgment.MANUAL
          : Acknowledgment.PRE_PROCESSING;
    } else if (takesMessages()) {
      return Acknowledgment.MANUAL;
    }
    return MessagingTypes.isStream(result())
        ? Acknowledgment.PRE_PROCESSING
        : Acknowledgment.POST_PROCESSING;
  }

  /** Returns the annotation that lets it process several records of a partition at once. */
  Optional<Site> unordered(Channel channel) {
    Optional<Annotation> blocking = annotation(MessagingTypes.BLOCKING);
    String pool =
        blocking
            .flatMap(annotation -> AnnotationValue.of(annotation, "value", method().owner()))
            .flatMap(AnnotationValue::text)
            .orElse("<virtual-thread>");
    boolean oneWorker =
        channel
            .property("smallrye.messaging.worker.%s.max-concurrency".formatted(pool))
            .filter(workers -> workers.is("1"))
            .isPresent();
    return annotation(MessagingTypes.VIRTUAL_THREAD)
        .or(() -> blocking.filter(this::isUnordered))
        .filter(any -> !oneWorker)
        .map(Annotation::site);
  }

  private boolean isUnordered(Annotation blocking) {
    return AnnotationValue.of(blocking, "ordered", method().owner())
        .flatMap(AnnotationValue::text)
        .equals(Optional.of("false"));
  }

  private Optional<Annotation> annotation(String type) {
    return Annotated.find(method().declaration().annotations(), Set.of(type), method().owner());
  }

  /** Returns whether it takes a message and only reads from it, so that none is acknowledged. */
  boolean onlyReadsMessage() {
    Method declaration = method().declaration();
    if (input().filter(type -> MessagingTypes.isMessage(type.name())).isEmpty()
        || takesBatches()
        || declaration.isUnreadable()
        || declaration.body().isEmpty()) {
      return false;
    }
    List<Expression> reads =
        TreeWalk.find(Expression.Call.class, declaration)
            .flatMap(call ->
                Reporting.isReport(call.name())
                    ? call.arguments().stream()
                    : call
                        .scope()
                        .filter(any -> LibraryName.MESSAGE_GETTER.matches(call.name()))
                        .stream())
            .toList();
    return method().usesOf(declaration.parameters().get(0)).allMatch(reads::contains);
  }
}
