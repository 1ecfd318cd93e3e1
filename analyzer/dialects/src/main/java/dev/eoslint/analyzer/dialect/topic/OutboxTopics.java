package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.dialect.kafka.api.TopicLabels;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The topic column of a row that is read back: it holds what the project's code stores there. */
final class OutboxTopics implements ThirdPartySemantics, FlowTracker {

  private final Map<TypeSymbol.FieldSymbol, Value> topics = new HashMap<>();

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  @Override
  public Set<Integer> unknownRead(TypeSymbol.FieldSymbol field, Engine engine, State state) {
    if (!isTopicColumn(field)) {
      return Set.of();
    }
    if (!topics.containsKey(field)) {
      // Evaluating what is stored can read the column again.
      topics.put(field, Value.unknown());
      topics.put(field, new StoredValues(engine, state).of(field));
    }
    Value topic = topics.getOrDefault(field, Value.unknown());
    return topic instanceof Value.Unknown
        ? Set.of()
        : Set.of(TopicLabels.create(topic, field.declaration().site(), state));
  }

  private static boolean isTopicColumn(TypeSymbol.FieldSymbol field) {
    TypeDeclaration row = field.owner().declaration();
    return field.declaration().type().simpleName().equals("String")
        && Guess.TOPIC_COLUMN.matches(field.declaration().name())
        && (row.annotations().stream()
                .map(Annotation::simpleName)
                .anyMatch(LibraryName.ENTITY_ANNOTATION::matches)
            || (Guess.OUTBOX_TYPE.matches(row.name())
                && row.annotation("ConfigurationProperties").isEmpty()
                && !Guess.BUILDER_TYPE.matches(row.name())));
  }
}
