package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Spring Boot's {@code KafkaProperties} bean: the groups of properties inside it, and the maps that
 * it builds.
 *
 * <p>Source: {@code KafkaProperties} of Spring Boot.
 */
public final class BootPropertiesSemantics implements LibrarySemantics {

  private static final String ROOT = "spring.kafka";

  /** The groups of properties that have an object of their own. */
  private static final Set<String> GROUPS =
      Set.of("Admin", "Consumer", "Listener", "Producer", "Streams", "Template");

  private final Configurations configurations;
  private boolean setterCalled;

  public BootPropertiesSemantics(Configurations configurations) {
    this.configurations = configurations;
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    // An instance that the application creates itself holds other properties.
    Optional<JavaType> type =
        invocation
            .receiverAs(HeapObject.LibraryObject.class)
            .map(HeapObject.LibraryObject::type)
            .filter(known -> SpringTypes.isBootProperties(known.name()));
    if (type.isEmpty()) {
      return Optional.empty();
    }
    String method = invocation.method();
    setterCalled |= method.startsWith("set");
    return BeanProperties.ofGetter(method)
        .filter(any -> invocation.arguments().isEmpty())
        .map(property -> read(type.get(), Words.capitalized(property), invocation))
        .or(() -> build(type.get(), invocation));
  }

  private AbstractValue read(JavaType holder, String property, Invocation invocation) {
    State state = invocation.state();
    if (GROUPS.contains(property)) {
      return state.reference(
          SpringTypes.provided(
              JavaType.library(holder.name() + "." + property),
              ownPrefix(invocation)
                  .map(prefix ->
                      Map.of(
                          SpringTypes.PREFIX_ATTRIBUTE,
                          AbstractValue.known(
                              prefix + "." + property.toLowerCase(Locale.ROOT), invocation.site())))
                  .orElseGet(Map::of)));
    }
    String group = groupOf(holder, invocation);
    if (property.equals("Properties")) {
      return Execution.of(invocation)
          .singleton(group, () -> state.reference(freeProperties(group)));
    }
    String name = group + "." + Words.dividedBy('-', property);
    SpringEnvironment environment = configurations.springEnvironment();
    // Whoever sets the group id, all replicas get the same one.
    if ((property.equals("GroupId") && !setterCalled)
        || environment.views().stream().anyMatch(view -> view.find(name).isPresent())) {
      // As with @Value, InjectedProfiles traces the alternatives back to their profiles.
      return AbstractValue.of(environment.resolve("${" + name + "}", invocation.site()));
    }
    // Transactions are off unless the prefix is set, which code asks by comparing it with null.
    return property.equals("TransactionIdPrefix") && !setterCalled && environment.complete()
        ? new AbstractValue.Null()
        : AbstractValue.opaque();
  }

  /** Returns {@code spring.kafka.producer} for the type {@code KafkaProperties.Producer}. */
  private static String groupOf(JavaType holder, Invocation call) {
    return ownPrefix(call)
        .orElse(
            GROUPS.contains(holder.simpleName())
                ? ROOT + "." + holder.simpleName().toLowerCase(Locale.ROOT)
                : ROOT);
  }

  private static Optional<String> ownPrefix(Invocation call) {
    return call.receiverAttribute(SpringTypes.PREFIX_ATTRIBUTE).flatMap(AbstractValue::text);
  }

  private ConfigMap freeProperties(String group) {
    SpringEnvironment environment = configurations.springEnvironment();
    return ProfileMaps.join(
        environment.views().stream()
            .map(view ->
                ProfileMaps.map(
                    view.under(group + ".properties").stream()
                        .map(each ->
                            new Setting(each.key(), each.value(), each.site(), each.key(), false))
                        .toList(),
                    environment.complete()))
            .toList());
  }

  private Optional<AbstractValue> build(JavaType holder, Invocation invocation) {
    SpringEnvironment environment = configurations.springEnvironment();
    boolean groupOnly = invocation.method().equals("buildProperties");
    List<ClientConfig> configs =
        switch (groupOnly ? "build" + holder.simpleName() + "Properties" : invocation.method()) {
          case "buildConsumerProperties" -> BootSettings.consumers(environment);
          case "buildProducerProperties" -> BootSettings.producerProperties(environment);
          case "buildStreamsProperties" -> BootSettings.streams(environment);
          case "buildAdminProperties" -> BootSettings.admins(environment);
          default -> List.of();
        };
    if (configs.isEmpty()) {
      return Optional.empty();
    }
    ClientRole role = configs.get(0).role();
    String prefix = groupOf(holder, invocation);
    String group = groupOnly ? prefix : prefix + "." + role.name().toLowerCase(Locale.ROOT);
    ConfigMap map =
        ProfileMaps.builtByBoot(
            ownPrefix(invocation).isPresent()
                ? BootSettings.under(prefix, group, role, environment)
                : configs,
            invocation.site());
    if (groupOnly) {
      map = ProfileMaps.withoutCommonProperties(map);
    }
    map = withChanges(withChanges(map, prefix, invocation.state()), group, invocation.state());
    return Optional.of(invocation.state().reference(setterCalled ? map.overwritten() : map));
  }

  /**
   * {@code getProperties()} hands out the live map. A key that code has changed there is unknown.
   */
  private ConfigMap withChanges(ConfigMap built, String group, State state) {
    ConfigMap live =
        state.singleton(group).flatMap(id -> state.object(id, ConfigMap.class)).orElse(null);
    if (live == null) {
      return built;
    }
    ConfigMap bound = freeProperties(group);
    if ((bound.complete() && !live.complete())
        || !live.entries().keySet().containsAll(bound.entries().keySet())) {
      return built.overwritten();
    }
    ConfigMap changed = built;
    for (Map.Entry<String, ConfigMap.Entry> each : live.entries().entrySet()) {
      if (!each.getValue().equals(bound.entries().get(each.getKey()))) {
        changed = changed.with(each.getKey(), AbstractValue.opaque(), each.getValue().site());
      }
    }
    return changed;
  }
}
