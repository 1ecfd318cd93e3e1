package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.spring.bean.BeanFactory;
import dev.eoslint.analyzer.dialect.spring.bean.BeanType;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.LibraryParts;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what takes the exceptions of a listener. */
record ErrorHandlers(SpringBeans beans, BeanFactory beanFactory, CommitSettings settings) {

  static final Set<String> TYPES =
      Stream.of(
              "CommonErrorHandler",
              "DefaultErrorHandler",
              "CommonLoggingErrorHandler",
              "CommonContainerStoppingErrorHandler",
              "ErrorHandler",
              "SeekToCurrentErrorHandler")
          .map(name -> SpringTypes.KAFKA + "listener." + name)
          .collect(Collectors.toUnmodifiableSet());

  /**
   * What replaces the container's default.
   *
   * @param described the handler, if it is known to move on after a failure
   * @param unbounded a retrying handler of the framework whose back-off may never end
   * @param any whether there is a handler at all
   * @param object the handler, if it is known
   * @param backOff how a handler of the framework retries
   */
  record Found(
      Optional<Delivery.ErrorHandler> described,
      Optional<Site> unbounded,
      boolean any,
      Optional<AbstractValue> object,
      Optional<BackOffs> backOff) {

    /** Returns the handler, if it is one of the framework. */
    Optional<HeapObject.LibraryObject> library(Execution at) {
      return object.flatMap(known -> at.state().object(known, HeapObject.LibraryObject.class));
    }

    boolean usesRetryTopics() {
      return described.filter(handler -> handler.means() == FailureHandler.RETRY_TOPIC).isPresent();
    }
  }

  Found find(ListenerContainer container, Execution at) {
    Optional<AnnotationValue> own = container.annotation().member("errorHandler");
    Optional<AbstractValue> ofListener =
        own.flatMap(AnnotationValue::text).flatMap(name -> named(name, at));
    if (own.isPresent()
        && ofListener.filter(handler -> ProjectHandlers.rethrows(handler, at)).isEmpty()) {
      return found(ofListener, true, at);
    }
    Optional<Site> retryTopics =
        container
            .retryableTopic()
            .map(MergedAnnotation::site)
            .or(() ->
                settings.property(container, "spring.kafka.retry.topic.enabled").stream()
                    .filter(property -> property.value().text().equals(Optional.of("true")))
                    .map(SpringProperty::site)
                    .findFirst());
    if (retryTopics.isPresent() || !beans.endingWith(".RetryTopicConfiguration").isEmpty()) {
      return new Found(
          retryTopics.map(
              site -> new Delivery.ErrorHandler(site, FailureHandler.RETRY_TOPIC, false)),
          Optional.empty(),
          true,
          Optional.empty(),
          Optional.empty());
    }
    Optional<AbstractValue> handler =
        at.attribute(container.factory(), ErrorHandlerSemantics.HANDLER)
            .or(() -> container.configuredByBoot() ? bean(at) : Optional.empty())
            .or(() -> container.transactional() ? afterRollback(container, at) : Optional.empty());
    boolean ambiguous = container.configuredByBoot() && mayHaveBean();
    return found(handler, handler.isPresent() || ambiguous, at);
  }

  /**
   * Returns whether the handler retries or keeps failed records inside the transaction, and no
   * processor keeps those that roll back.
   */
  boolean leavesRollbacksToDefault(Found handlers, ListenerContainer container, Execution at) {
    return handlers
            .described()
            .map(RecoveryFixes::keepsRecord)
            .orElse(handlers.unbounded().isPresent())
        && afterRollback(container, at).isEmpty();
  }

  private Optional<AbstractValue> named(String name, Execution at) {
    return create(beans.named(name), at)
        .or(() ->
            Stream.of("KafkaListenerErrorHandler", "ConsumerAwareListenerErrorHandler")
                .flatMap(type -> beans.components(type).stream())
                .filter(type -> SpringBeans.nameOf(type).equals(name))
                .findFirst()
                .map(type -> at.engine().singleton(type, at.state())));
  }

  private boolean mayHaveBean() {
    return beans.endingWith("ErrorHandler").stream()
            .anyMatch(bean -> mayServeContainers(bean.type()))
        || Stream.of("CommonErrorHandler", "DefaultErrorHandler")
            .anyMatch(type -> !beans.components(type).isEmpty());
  }

  /** A class in the sources shows what it implements. Any other is only known by its name. */
  private static boolean mayServeContainers(JavaType type) {
    return type.symbol()
        .map(own -> own.allSuperTypes().filter(parent -> parent.symbol().isEmpty()))
        .orElseGet(() -> Stream.of(type))
        .anyMatch(outside -> !Guess.FOREIGN_ERROR_HANDLER.matches(outside.name()));
  }

  private static Found found(Optional<AbstractValue> written, boolean any, Execution at) {
    Optional<AbstractValue> handler =
        written.map(own -> LibraryParts.orWhole(constructed(own, at), at.state()));
    return new Found(
        handler.flatMap(known -> ErrorHandlerSemantics.describeRetried(known, at.state())),
        handler.flatMap(known -> ErrorHandlerSemantics.retrying(known, at.state())),
        any,
        handler,
        handler
            .flatMap(known -> at.state().object(known, HeapObject.LibraryObject.class))
            .map(BackOffs::of));
  }

  /** Returns the object of an injected component, which is otherwise only known by its class. */
  private static AbstractValue constructed(AbstractValue handler, Execution at) {
    return handler
        .typeIfOpaque()
        .flatMap(JavaType::symbol)
        .filter(SingletonBeans::contains)
        .map(type -> at.engine().singleton(type, at.state()))
        .orElse(handler);
  }

  private Optional<AbstractValue> afterRollback(ListenerContainer container, Execution at) {
    return at.attribute(container.factory(), ErrorHandlerSemantics.AFTER_ROLLBACK)
        .or(() -> container.configuredByBoot() ? processorBean(at) : Optional.empty());
  }

  /** Boot ignores a bean with other type arguments, such as {@code <String, String>}. */
  private Optional<AbstractValue> processorBean(Execution at) {
    BeanType wanted = BeanType.ofObjects(SpringTypes.KAFKA + "listener.AfterRollbackProcessor");
    return create(beans.candidates(wanted, beans.endingWith("AfterRollbackProcessor")), at);
  }

  private Optional<AbstractValue> bean(Execution at) {
    List<SpringBeans.Bean> methods = beans.ofType(TYPES);
    List<TypeSymbol> components =
        Stream.of("CommonErrorHandler", "DefaultErrorHandler")
            .flatMap(type -> beans.components(type).stream())
            .distinct()
            .toList();
    return methods.isEmpty() && components.size() == 1
        ? Optional.of(at.engine().singleton(components.get(0), at.state()))
        : create(methods, at);
  }

  private Optional<AbstractValue> create(List<SpringBeans.Bean> candidates, Execution at) {
    return SpringBeans.unique(candidates).map(bean -> beanFactory.create(bean, at));
  }
}
