package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the container factory whose handling of failures never applies, because listeners take the
 * default factory by its name, whatever is {@code @Primary}.
 */
record UnusedContainerFactory(SpringBeans beans) {

  private static final Set<String> GUARANTEES =
      Set.of(
          "setCommonErrorHandler",
          "setErrorHandler",
          "setBatchErrorHandler",
          "setAfterRollbackProcessor",
          "setRetryTemplate",
          "setAckMode",
          "setTransactionManager",
          "setKafkaAwareTransactionManager");

  /** Returns the hazard, given that every listener has got the factory that Spring Boot makes. */
  Optional<DeliveryHazard> among(List<SpringBeans.Bean> factories) {
    return factories.stream()
        .filter(factory -> factories.size() == 1 && !mayBeUsedOtherwise(factory))
        .flatMap(factory ->
            factory
                .method()
                .find(Expression.Call.class)
                .filter(call -> GUARANTEES.contains(call.name()))
                .map(call -> hazard(call, factory)))
        .findFirst();
  }

  /**
   * Returns whether something other than a listener may use the factory: its name is unknown, or
   * the code creates containers, registers endpoints or sets up retry topics.
   */
  private boolean mayBeUsedOtherwise(SpringBeans.Bean factory) {
    return factory.names().isEmpty()
        || beans.mentions(
            "createContainer(",
            "createListenerContainer(",
            "KafkaListenerConfigurer",
            "KafkaListenerEndpointRegist",
            "RetryTopicConfiguration",
            "RetryableTopic",
            "setDefaultContainerFactoryBeanName");
  }

  private static DeliveryHazard hazard(Expression.Call setter, SpringBeans.Bean factory) {
    return new DeliveryHazard.IneffectiveSetting(
        setter.site(),
        Explanation.of(
            "No listener uses this container factory, so %s() has no effect."
                .formatted(setter.name()),
            "Listeners take the bean named kafkaListenerContainerFactory, which Spring Boot makes with its defaults.",
            "Name this bean kafkaListenerContainerFactory, or set containerFactory = \"%s\" on the listeners."
                .formatted(factory.names().iterator().next())));
  }
}
