package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Propagation;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Resource;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.model.TransactionManagers.Bean;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes the proxies of {@link MethodProxies} to the model checker. */
record ProxyAdvice(KafkaManagers managers, Databases databases, Transactionals transactionals)
    implements Adviser {
  @Override
  public boolean mayRunElsewhere(MethodSymbol method) {
    return ProxyAnnotations.async(method).isPresent();
  }

  @Override
  public List<AroundAdvice> around(
      MethodSymbol method, Frame frame, Function<MethodSymbol, Routine> lower) {
    List<AroundAdvice> found = new ArrayList<>(Synchronizations.around(method).stream().toList());
    Optional<MergedAnnotation> async = ProxyAnnotations.async(method);
    Optional<MergedAnnotation> transactional = transactionals.on(method);
    List<MergedAnnotation> listeners = MergedAnnotations.on(method, MethodProxies.EVENT_LISTENER);
    if ((async.isEmpty() && transactional.isEmpty() && listeners.isEmpty())
        || !isIntercepted(method, frame)) {
      return found;
    }
    listeners.stream()
        .filter(listener -> !frame.path().isEmpty())
        .findFirst()
        .ifPresent(listener ->
            found.add(
                ProxyAnnotations.constant(listener, "phase").equals("BEFORE_COMMIT")
                    ? new AroundAdvice.BeforeCommit(listener.site())
                    : new AroundAdvice.AfterCommit(listener.site(), /* logsFailure= */ true)));
    async.ifPresent(annotation -> found.add(new AroundAdvice.Async(annotation.site())));
    found.addAll(transactions(method, frame));
    return found;
  }

  @Override
  public List<AroundAdvice> transactions(MethodSymbol method, Frame frame) {
    return transactionals.on(method).filter(any -> isIntercepted(method, frame)).stream()
        .flatMap(annotation ->
            resources(annotation).stream()
                .flatMap(resource -> transaction(annotation, resource).stream()))
        .toList();
  }

  @Override
  public boolean tunesTransaction(MethodSymbol method) {
    return transactionals.on(method).stream()
        .anyMatch(annotation ->
            !Set.of("", "DEFAULT").contains(ProxyAnnotations.constant(annotation, "isolation"))
                || !annotation.elements("timeout", "timeoutString").isEmpty());
  }

  @Override
  public Set<Store> managersOf(Optional<MethodSymbol> method) {
    TransactionManagers all = managers.all();
    Optional<String> name =
        method
            .flatMap(transactionals::on)
            .flatMap(ProxyAnnotations::managerName)
            .flatMap(AnnotationValue::text);
    List<Bean> possible =
        name.map(known -> all.named(known).stream().toList())
            .orElse(method.isPresent() ? all.candidates() : all.beans());
    return possible.stream()
        .filter(bean -> bean.kind() == TransactionManagers.Kind.DATABASE)
        .map(bean -> bean.foreign() ? Store.JDBC : all.store())
        .collect(Collectors.toSet());
  }

  /** Quarkus and Micronaut generate subclasses, which see calls on {@code this} too. */
  private static boolean isIntercepted(MethodSymbol method, Frame frame) {
    return MethodProxies.isIntercepted(method, frame)
        || !method.owner().project().usesPackage("org.springframework");
  }

  /** Returns what the manager of {@code annotation} opens transactions on, outermost first. */
  private List<Resource> resources(MergedAnnotation annotation) {
    return switch (managers.select(ProxyAnnotations.managerName(annotation))) {
      case KAFKA -> List.of(Resource.KAFKA);
      case KAFKA_AROUND_DATABASE -> List.of(Resource.KAFKA, Resource.DATABASE);
      case DATABASE_AROUND_KAFKA -> List.of(Resource.DATABASE, Resource.KAFKA);
      case DATABASE, UNKNOWN -> List.of(Resource.DATABASE);
    };
  }

  /**
   * Returns the database of an annotation's manager. It is unknown if the lookup throws, since the
   * cure may choose another one than Boot's.
   */
  private String databaseOf(MergedAnnotation annotation) {
    return managers.failureOf(annotation).isPresent()
        ? ""
        : databases.ofManager(ProxyAnnotations.managerName(annotation));
  }

  private Optional<AroundAdvice> transaction(MergedAnnotation annotation, Resource resource) {
    String propagation = ProxyAnnotations.propagation(annotation);
    if (propagation.equals("NEVER")) {
      return Optional.empty();
    }
    List<String> rollbackFor =
        new ArrayList<>(annotation.exceptions("rollbackFor", "rollbackOn", "rollbackForClassName"));
    if (transactionals.rollBackOnAllExceptions()) {
      rollbackFor.add("Exception");
    }
    return Optional.of(
        new AroundAdvice.Transaction(
            annotation.site(),
            resource,
            switch (propagation) {
              case "REQUIRES_NEW" -> Propagation.NEW;
              case "NOT_SUPPORTED" -> Propagation.SUSPEND;
              case "SUPPORTS" -> Propagation.JOIN_IF_OPEN;
              case "NESTED" ->
                  resource == Resource.DATABASE ? Propagation.NESTED : Propagation.JOIN;
              default -> Propagation.JOIN;
            },
            resource == Resource.KAFKA ? "" : databaseOf(annotation),
            rollbackFor,
            annotation.exceptions("noRollbackFor", "dontRollbackOn", "noRollbackForClassName")));
  }
}
