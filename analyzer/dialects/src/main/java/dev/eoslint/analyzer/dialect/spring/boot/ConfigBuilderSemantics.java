package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Value;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Spring Boot's {@code KafkaConfigBuilder}, which builds the same maps as the methods of {@code
 * KafkaProperties} that it replaces.
 *
 * <p>Source: {@code KafkaConfigBuilder} of Spring Boot 4.2.
 */
public record ConfigBuilderSemantics(BootPropertiesSemantics boot) implements LibrarySemantics {

  private static final String PROPERTIES = LibraryObject.MADE_WITH + "properties";
  private static final String ROLE = LibraryObject.MADE_WITH + "role";
  private static final String CONNECTION = LibraryObject.MADE_WITH + "connection details";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.calls(SpringTypes.CONFIG_BUILDER, "of")) {
      return Optional.of(
          call.newObject(SpringTypes.CONFIG_BUILDER, Map.of(PROPERTIES, call.argumentOrOpaque(0))));
    }
    Optional<LibraryObject> builder = call.receiverAs(LibraryObject.class);
    Optional<LibraryObject> properties =
        call.receiverAttribute(PROPERTIES)
            .flatMap(value -> BootPropertiesSemantics.bound(value, call.state()));
    if (builder.isEmpty() || properties.isEmpty()) {
      return Optional.empty();
    }
    return switch (call.method()) {
      case "consumer", "producer", "streams", "admin" ->
          takesOwnGroup(properties.get(), call)
              ? Optional.of(
                  copy(
                      builder.get(),
                      ROLE,
                      AbstractValue.of(Value.known(call.method().toUpperCase(Locale.ROOT))),
                      call))
              : Optional.empty();
      case "withConnectionDetails" ->
          Optional.of(copy(builder.get(), CONNECTION, call.argumentOrOpaque(0), call));
      case "build" ->
          call.receiverAttribute(ROLE)
              .flatMap(AbstractValue::text)
              .flatMap(role -> boot.mapFor(ClientRole.valueOf(role), properties.get(), call))
              .map(map -> call.state().reference(connected(map, call)));
      default -> Optional.empty();
    };
  }

  /** Returns false for {@code admin(group)} with another group than that of the properties. */
  private static boolean takesOwnGroup(LibraryObject properties, Invocation call) {
    return call.arguments().stream()
        .allMatch(argument ->
            BootPropertiesSemantics.bound(argument, call.state())
                .map(BootPropertiesSemantics::groupOf)
                .equals(Optional.of(BootPropertiesSemantics.groupOf(properties) + ".admin")));
  }

  private static AbstractValue copy(
      LibraryObject builder, String attribute, AbstractValue value, Invocation call) {
    return call.newObject(
        SpringTypes.CLIENT_CONFIG_BUILDER, builder.with(attribute, value).attributes());
  }

  /** Returns {@code map} with unknown servers if connection details replace them. */
  private static ConfigMap connected(ConfigMap map, Invocation call) {
    return call.receiverAttribute(CONNECTION)
            .filter(details -> !(details instanceof AbstractValue.Null))
            .isPresent()
        ? map.withUnknown(ProfileMaps.SERVERS)
        : map;
  }
}
