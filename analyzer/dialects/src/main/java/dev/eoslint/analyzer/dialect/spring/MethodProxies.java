package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What Spring's proxies do around methods: transactions and {@code @Async}.
 *
 * <p>Source: {@code TransactionAspectSupport} and {@code AsyncExecutionInterceptor}. A proxy sees
 * no private or static method and no call on {@code this}.
 */
final class MethodProxies implements FrameworkModel {
  static final String EVENT_LISTENER =
      "org.springframework.transaction.event.TransactionalEventListener";

  private final KafkaManagers managers;
  private final Transactionals transactionals;
  private final FactCollector facts;
  private final Map<MethodSymbol, Advice> advice = new HashMap<>();

  /** The annotations of a method, which every call of it asks for. */
  private record Advice(
      boolean async,
      Optional<MergedAnnotation> transactional,
      Optional<MergedAnnotation> eventListener,
      Optional<Site> afterCommit) {
    static Advice of(MethodSymbol method, Transactionals transactionals) {
      Optional<MergedAnnotation> listener =
          MergedAnnotations.on(method, EVENT_LISTENER).stream().findFirst();
      return new Advice(
          ProxyAnnotations.async(method).isPresent(),
          transactionals.on(method),
          listener,
          listener
              .filter(each ->
                  Set.of("", "AFTER_COMMIT").contains(ProxyAnnotations.constant(each, "phase")))
              .map(MergedAnnotation::site)
              .or(() -> Synchronizations.afterCommit(method)));
    }
  }

  MethodProxies(
      KafkaManagers managers,
      Databases databases,
      Transactionals transactionals,
      FactCollector facts) {
    this.transactionals = transactionals;
    this.managers = managers;
    this.facts = facts;
    facts.flows().adviseWith(new ProxyAdvice(managers, databases, transactionals));
  }

  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    Advice advised = adviceOf(method);
    if (advised.async() && frame.detachments() > 0 && !CallStack.isSelfInvocation(frame)) {
      Site call = frame.path().get(frame.path().size() - 1).site();
      facts
          .trace()
          .startedBy(frame.detachments(), Optional.of(new Fork(call, Fork.Kind.TASK, Set.of())));
    }
    advised.afterCommit().ifPresent(site -> facts.trace().markAfterCommit(method, site));
    Optional<MergedAnnotation> transactional =
        advised.transactional().filter(annotation -> isIntercepted(method, frame));
    Optional<Frame.EnclosingScope> phase =
        advised
            .eventListener()
            .filter(listener -> !advised.async() && !staysInTransaction(listener, frame))
            .map(listener -> eventPhase(listener, frame));
    Frame inPhase = phase.map(frame::inScope).orElse(frame);
    return transactional.flatMap(annotation -> transaction(annotation, inPhase)).or(() -> phase);
  }

  @Override
  public boolean runsElsewhere(MethodSymbol method, AbstractValue self, Frame frame) {
    return !self.equals(frame.self()) && adviceOf(method).async();
  }

  private Advice adviceOf(MethodSymbol method) {
    return advice.computeIfAbsent(method, key -> Advice.of(key, transactionals));
  }

  /** With {@code AdviceMode.ASPECTJ}, the advice is woven into the method itself. */
  static boolean isIntercepted(MethodSymbol method, Frame frame) {
    return !CallStack.isSelfInvocation(frame)
        || !method.owner().project().filesContaining("ASPECTJ").isEmpty();
  }

  /** Returns whether a listener runs in a database transaction that its publisher has open. */
  private static boolean staysInTransaction(MergedAnnotation listener, Frame frame) {
    return ProxyAnnotations.constant(listener, "phase").equals("BEFORE_COMMIT")
        && Transactions.around(frame).database().isPresent();
  }

  private static Frame.EnclosingScope eventPhase(MergedAnnotation listener, Frame frame) {
    return boundary(
        ProxyAnnotations.constant(listener, "phase").equals("BEFORE_COMMIT")
            ? TransactionBoundary.Kind.UNKNOWN
            : TransactionBoundary.Kind.COMPLETED,
        listener,
        frame);
  }

  private Optional<Frame.EnclosingScope> transaction(MergedAnnotation annotation, Frame frame) {
    String propagation = ProxyAnnotations.propagation(annotation);
    if (propagation.equals("SUPPORTS") || propagation.equals("NEVER")) {
      return Optional.empty();
    } else if (propagation.equals("NOT_SUPPORTED")) {
      return Optional.of(boundary(TransactionBoundary.Kind.SUSPENDED, annotation, frame));
    }
    boolean joins =
        !propagation.equals("REQUIRES_NEW")
            && Transactions.around(frame)
                .boundary()
                .filter(outer -> outer.kind() != TransactionBoundary.Kind.SUSPENDED)
                .isPresent();
    Optional<Frame.EnclosingScope> database =
        joins
            ? Optional.empty()
            : Optional.of(boundary(TransactionBoundary.Kind.DATABASE, annotation, frame));
    managers
        .failureOf(annotation)
        .ifPresent(lookup -> facts.addHazard(lookup.asFollowed().asHazard()));
    managers
        .displacementOf(annotation)
        .ifPresent(
            lookup -> facts.trace().markKafkaByDefault(frame.method().orElseThrow(), lookup));
    return switch (managers.select(ProxyAnnotations.managerName(annotation))) {
      case KAFKA -> kafkaTransaction(annotation, frame);
      case DATABASE -> database;
      case KAFKA_AROUND_DATABASE -> nested(kafkaTransaction(annotation, frame), database);
      case DATABASE_AROUND_KAFKA -> nested(database, kafkaTransaction(annotation, frame));
      case UNKNOWN -> Optional.of(boundary(TransactionBoundary.Kind.UNKNOWN, annotation, frame));
    };
  }

  private static Optional<Frame.EnclosingScope> nested(
      Optional<Frame.EnclosingScope> outer, Optional<Frame.EnclosingScope> inner) {
    return outer.isPresent() && inner.isPresent()
        ? Optional.of(new Frame.Nested(outer.get(), inner.get()))
        : outer.or(() -> inner);
  }

  private Optional<Frame.EnclosingScope> kafkaTransaction(
      MergedAnnotation annotation, Frame frame) {
    if (frame.isIn(ScopeFact.class)) {
      return Optional.empty();
    }
    ScopeFact scope =
        new ScopeFact(
            annotation.site(),
            TransactionScope.Kind.TRANSACTIONAL_METHOD,
            frame.path(),
            Optional.empty());
    facts.addScope(scope);
    return Optional.of(scope);
  }

  private static Frame.EnclosingScope boundary(
      TransactionBoundary.Kind kind, MergedAnnotation annotation, Frame frame) {
    return new TransactionBoundary(kind, annotation.site(), frame.path());
  }
}
