package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * {@code TopicBuilder} of Spring for Apache Kafka.
 *
 * <p>Source: {@code TopicBuilder}: {@code configs} adds to what was set before; brokers that are
 * assigned to partitions take the place of the number of copies.
 */
record TopicBuilders(TopicReports reports) {

  private static final String NAME = "name";
  private static final String SETTINGS = "settings";
  private static final String ASSIGNED = "assigned";

  Optional<AbstractValue> call(Invocation invocation) {
    if (!invocation.isOn(TopicTypes.BUILDER)) {
      return Optional.empty();
    }
    return switch (invocation.method()) {
      case "name" -> Optional.of(start(invocation));
      case "replicas" ->
          changed(
              invocation,
              settings ->
                  TopicReports.withCopies(
                      settings, invocation.argumentOrOpaque(0), "replicas", invocation));
      case "config" -> changed(invocation, settings -> withSetting(settings, invocation));
      case "configs" ->
          changed(
              invocation,
              settings ->
                  invocation
                      .argumentAs(0, ConfigMap.class)
                      .map(settings::withAll)
                      .orElseGet(settings::overwritten));
      case "assignReplicas", "replicasAssignments" -> assigned(invocation);
      case "build" -> Optional.of(build(invocation));
      default -> invocation.receiver();
    };
  }

  private static AbstractValue start(Invocation invocation) {
    return invocation.newObject(
        TopicTypes.BUILDER,
        Map.of(
            NAME,
            invocation.argumentOrOpaque(0),
            SETTINGS,
            invocation.state().reference(ConfigMap.empty())));
  }

  private static Optional<AbstractValue> changed(
      Invocation invocation, UnaryOperator<ConfigMap> change) {
    State state = invocation.state();
    if (invocation.receiverAttribute(SETTINGS).orElse(null)
        instanceof AbstractValue.Reference map) {
      state
          .object(map, ConfigMap.class)
          .ifPresent(settings -> state.update(map.id(), change.apply(settings)));
    }
    return invocation.receiver();
  }

  private static Optional<AbstractValue> assigned(Invocation invocation) {
    invocation
        .receiver()
        .ifPresent(builder ->
            invocation
                .state()
                .setAttribute(builder, ASSIGNED, AbstractValue.known("true", invocation.site())));
    return invocation.receiver();
  }

  private static ConfigMap withSetting(ConfigMap settings, Invocation invocation) {
    AbstractValue value = invocation.argumentOrOpaque(1);
    return invocation
        .argumentOrOpaque(0)
        .text()
        .map(key -> settings.with(key, value, TopicReports.narrowest(value, invocation.site())))
        .orElseGet(settings::overwritten);
  }

  private AbstractValue build(Invocation invocation) {
    boolean assigned = invocation.receiverAttribute(ASSIGNED).isPresent();
    AbstractValue name = invocation.receiverAttribute(NAME).orElseGet(AbstractValue::opaque);
    invocation
        .receiverAttribute(SETTINGS)
        .flatMap(map -> invocation.state().object(map, ConfigMap.class))
        .map(settings -> assigned ? TopicReports.withoutCopies(settings) : settings)
        .ifPresent(settings -> reports.add(name, settings, invocation));
    return invocation.newObject(TopicTypes.NEW_TOPIC, Map.of(NewTopics.NAME, name));
  }
}
