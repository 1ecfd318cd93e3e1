package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The objects that stand for the records of one poll each. */
public final class Batches {

  private static final String TYPE = "records of a poll";

  private Batches() {}

  static HeapObject object(Site poll) {
    return new LibraryObject(JavaType.library(TYPE), Optional.of(poll), Map.of());
  }

  private static boolean isBatch(int id, State state) {
    return state
        .object(id, LibraryObject.class)
        .filter(object -> object.type().is(TYPE))
        .isPresent();
  }

  /** Returns {@code sources} without batches. */
  public static Set<Integer> without(Set<Integer> sources, State state) {
    Set<Integer> left = new TreeSet<>(sources);
    left.removeIf(source -> isBatch(source, state));
    return left;
  }

  /** Returns what a call on records yields that says nothing of their content. */
  public static Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.calls(KafkaTypes.CONSUMER_RECORDS, "records")) {
      return Optional.of(collection("java.util.List", invocation));
    } else if (invocation.calls(KafkaTypes.CONSUMER_RECORDS, "iterator")) {
      return Optional.of(collection("java.util.Iterator", invocation));
    } else if (invocation.calls(KafkaTypes.CONSUMER_RECORDS, "spliterator")) {
      return Optional.of(collection("java.util.Spliterator", invocation));
    }
    boolean known =
        invocation.isOn(KafkaTypes.CONSUMER_RECORDS) || invocation.isOn(KafkaTypes.CONSUMER_RECORD);
    boolean about =
        (known || invocation.type().isEmpty())
            && invocation.arguments().isEmpty()
            && LibraryName.RECORD_METADATA_GETTER.matches(invocation.method());
    // The answer of a lookup has no type either, and isEmpty() on it asks about the row.
    if (!about || invocation.receiver().filter(it -> known || it.reply().isEmpty()).isEmpty()) {
      return Optional.empty();
    }
    Set<Integer> sources = Sources.of(invocation.receiver().get(), invocation.state());
    if (sources.stream().noneMatch(source -> isBatch(source, invocation.state()))) {
      return Optional.empty();
    }
    Set<Integer> left = without(sources, invocation.state());
    return Optional.of(
        invocation.calls(KafkaTypes.CONSUMER_RECORD, "topic")
            ? new AbstractValue.Scalar(CommonPart.TOPIC_NAME.value(), left)
            : AbstractValue.derivedFrom(left));
  }

  private static AbstractValue collection(String type, Invocation invocation) {
    return new Opaque(
        Optional.of(
            JavaType.library(type)
                .withArguments(List.of(JavaType.library(KafkaTypes.CONSUMER_RECORD)))),
        Sources.ofAll(invocation.receiver().map(List::of).orElseGet(List::of), invocation.state()));
  }

  /** Returns whether the only argument of a commit is no map of offsets. */
  static boolean isTimeLimitOrCallback(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Scalar || state.isCode(value)) {
      return true;
    }
    Optional<JavaType> type =
        state
            .object(value, LibraryObject.class)
            .map(LibraryObject::type)
            .or(() -> value instanceof Opaque opaque ? opaque.type() : Optional.empty());
    return type.filter(known ->
            known.is("java.time.Duration")
                || known.is(KafkaTypes.CONSUMERS + "OffsetCommitCallback"))
        .isPresent();
  }
}
