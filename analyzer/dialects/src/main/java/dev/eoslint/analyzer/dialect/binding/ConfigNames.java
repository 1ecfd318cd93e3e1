package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import java.util.Map;
import java.util.Optional;

/**
 * {@code ConsumerConfig.configNames()} and its twin, with which code picks a client's keys out of
 * all its settings.
 */
record ConfigNames(ConfigKeys keys) implements LibrarySemantics {
  private static final Map<String, ClientRole> ROLES =
      Map.of(
          "org.apache.kafka.clients.consumer.ConsumerConfig",
          ClientRole.CONSUMER,
          "org.apache.kafka.clients.producer.ProducerConfig",
          ClientRole.PRODUCER);

  @Override
  public boolean concerns(String type, String method) {
    return method.equals("configNames");
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return Optional.ofNullable(ROLES.get(call.typeName()))
        .map(role ->
            keys.keys(role).stream()
                .map(key -> AbstractValue.known(key.name(), call.site()))
                .toList())
        .map(names ->
            call.state()
                .reference(
                    HeapObject.Sequence.ofJust(names).as(HeapObject.Sequence.Shape.IMMUTABLE_SET)));
  }
}
