package dev.eoslint.analyzer.dialect.kafka.api;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Labels that carry a topic along with a value of which little else is known: a message with a
 * topic header, or the topic column of an outbox row. A label is among the sources of the value, so
 * it reaches the send through builders, helpers and collections.
 */
public final class TopicLabels {
  private static final JavaType LABEL = JavaType.library("topic label");
  private static final String TOPIC = "labelled topic";

  private TopicLabels() {}

  /** Returns the id of a new label for {@code topic}, which the code at {@code site} names. */
  public static int create(Value topic, Site site, State state) {
    return state.allocate(
        new HeapObject.LibraryObject(
            LABEL, Optional.of(site), Map.of(TOPIC, AbstractValue.of(topic))));
  }

  /** Returns {@code message} as one that goes to {@code topic}, whatever topic it had before. */
  public static AbstractValue addressed(
      AbstractValue message, AbstractValue topic, Invocation call) {
    State state = call.state();
    Set<Integer> sources = new TreeSet<>(message.sources());
    sources.removeIf(id -> topicOf(id, state).isPresent());
    sources.add(create(of(topic, state).orElseGet(topic::asValue), call.site(), state));
    return new AbstractValue.Opaque(message.typeIfOpaque(), sources);
  }

  /** Returns the topic that {@code value} is labelled with. */
  public static Optional<Value> of(AbstractValue value, State state) {
    if (!(value instanceof AbstractValue.Opaque)) {
      return Optional.empty();
    }
    List<Value> topics =
        value.sources().stream().sorted().flatMap(id -> topicOf(id, state).stream()).toList();
    return topics.isEmpty() ? Optional.empty() : Optional.of(Value.oneOf(topics));
  }

  private static Optional<Value> topicOf(int id, State state) {
    return state.attribute(id, TOPIC).map(AbstractValue::asValue);
  }
}
