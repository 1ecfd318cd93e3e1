package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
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

  private static final Map<String, ClientRole> BUILT_BY =
      Map.of(
          "buildConsumerProperties", ClientRole.CONSUMER,
          "buildProducerProperties", ClientRole.PRODUCER,
          "buildStreamsProperties", ClientRole.STREAMS,
          "buildAdminProperties", ClientRole.ADMIN);

  private final Configurations configurations;
  private boolean setterCalled;

  public BootPropertiesSemantics(Configurations configurations) {
    this.configurations = configurations;
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Optional<LibraryObject> holder =
        invocation.receiver().flatMap(value -> bound(value, invocation.state()));
    if (holder.isEmpty()) {
      return Optional.empty();
    }
    String method = invocation.method();
    setterCalled |= method.startsWith("set");
    return BeanProperties.ofGetter(method)
        .filter(any -> invocation.arguments().isEmpty())
        .map(property -> read(holder.get(), Words.capitalized(property), invocation))
        .or(() -> build(holder.get(), invocation));
  }

  /**
   * Returns the properties or their group that {@code value} is, if Boot has bound them. An
   * instance that the application creates itself holds other properties.
   */
  static Optional<LibraryObject> bound(AbstractValue value, State state) {
    return state
        .object(value, LibraryObject.class)
        .filter(object -> SpringTypes.isBootProperties(object.type().name()));
  }

  private AbstractValue read(LibraryObject holder, String property, Invocation invocation) {
    State state = invocation.state();
    if (GROUPS.contains(property)) {
      return state.reference(
          SpringTypes.provided(
              JavaType.library(holder.type().name() + "." + property),
              ownPrefix(holder)
                  .map(prefix ->
                      Map.of(
                          SpringTypes.PREFIX_ATTRIBUTE,
                          AbstractValue.known(
                              prefix + "." + property.toLowerCase(Locale.ROOT), invocation.site())))
                  .orElseGet(Map::of)));
    }
    String group = groupOf(holder);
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
  static String groupOf(LibraryObject holder) {
    String name = holder.type().simpleName();
    return ownPrefix(holder)
        .orElse(GROUPS.contains(name) ? ROOT + "." + name.toLowerCase(Locale.ROOT) : ROOT);
  }

  private static Optional<String> ownPrefix(LibraryObject holder) {
    return Optional.ofNullable(holder.attributes().get(SpringTypes.PREFIX_ATTRIBUTE))
        .flatMap(AbstractValue::text);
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

  private Optional<AbstractValue> build(LibraryObject holder, Invocation call) {
    boolean groupOnly = call.method().equals("buildProperties");
    String method = groupOnly ? "build" + holder.type().simpleName() + "Properties" : call.method();
    return Optional.ofNullable(BUILT_BY.get(method))
        .flatMap(role ->
            groupOnly
                ? map(holder, groupOf(holder), role, call).map(ProfileMaps::withoutCommonProperties)
                : mapFor(role, holder, call))
        .map(call.state()::reference);
  }

  /** Returns the map that {@code properties} hold for a kind of client, common ones included. */
  Optional<ConfigMap> mapFor(ClientRole role, LibraryObject properties, Invocation call) {
    String group = groupOf(properties) + "." + role.name().toLowerCase(Locale.ROOT);
    return map(properties, group, role, call);
  }

  private Optional<ConfigMap> map(
      LibraryObject holder, String group, ClientRole role, Invocation call) {
    SpringEnvironment environment = configurations.springEnvironment();
    String prefix = groupOf(holder);
    List<ClientConfig> configs =
        ownPrefix(holder).isPresent()
            ? BootSettings.under(prefix, group, role, environment)
            : switch (role) {
              case CONSUMER -> BootSettings.consumers(environment);
              case PRODUCER -> BootSettings.producerProperties(environment);
              case STREAMS -> BootSettings.streams(environment);
              case ADMIN -> BootSettings.admins(environment);
            };
    if (configs.isEmpty()) {
      return Optional.empty();
    }
    ConfigMap map = ProfileMaps.builtByBoot(configs, call.site());
    map = withChanges(withChanges(map, prefix, call.state()), group, call.state());
    return Optional.of(setterCalled ? map.overwritten() : map);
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
