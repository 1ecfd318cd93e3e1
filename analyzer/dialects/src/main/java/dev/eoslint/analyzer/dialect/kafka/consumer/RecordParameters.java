package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Attributes records that arrive as a method parameter to the consumer that polled them: the only
 * consumer among the other parameters and the fields.
 */
public final class RecordParameters {
  private RecordParameters() {}

  /** Returns {@code arguments} with the consumer as the source of the records among them. */
  public static List<AbstractValue> attribute(
      MethodSymbol method, List<AbstractValue> arguments, State state, Frame frame) {
    List<AbstractValue> attributed = new ArrayList<>(arguments);
    for (int index = 0; index < arguments.size(); index++) {
      Optional<JavaType> type =
          arguments.get(index).typeIfOpaque().filter(RecordParameters::holdsRecords);
      Optional<Integer> consumer = type.flatMap(records -> onlyConsumer(arguments, state, frame));
      if (consumer.isPresent()) {
        Site parameter = method.declaration().parameters().get(index).site();
        Subscriptions.polled(consumer.get(), parameter, List.of(), state, frame);
      }
      if (type.isPresent()) {
        Set<Integer> sources = consumer.map(Set::of).orElseGet(arguments.get(index)::sources);
        attributed.set(
            index, new AbstractValue.Opaque(type.map(RecordParameters::withElements), sources));
      }
    }
    return attributed;
  }

  /**
   * The type arguments of {@code ConsumerRecords} are those of key and value, not of its elements.
   */
  private static JavaType withElements(JavaType type) {
    return type.is(KafkaTypes.CONSUMER_RECORDS) ? KafkaTypes.records() : type;
  }

  private static boolean holdsRecords(JavaType type) {
    return type.is(KafkaTypes.CONSUMER_RECORDS)
        || type.is(KafkaTypes.CONSUMER_RECORD)
        || type.elementType().filter(element -> element.is(KafkaTypes.CONSUMER_RECORD)).isPresent();
  }

  private static Optional<Integer> onlyConsumer(
      List<AbstractValue> arguments, State state, Frame frame) {
    List<AbstractValue> inScope = new ArrayList<>(arguments);
    state
        .object(frame.self(), Instance.class)
        .ifPresent(self -> inScope.addAll(self.fields().values()));
    List<Integer> consumers =
        AbstractValue.referencesOf(inScope).stream()
            .distinct()
            .filter(id ->
                KafkaTypes.isConsumer(
                    state.object(id, LibraryObject.class).map(LibraryObject::type)))
            .toList();
    return consumers.size() == 1 ? Optional.of(consumers.get(0)) : Optional.empty();
  }
}
