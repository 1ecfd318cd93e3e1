package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Indirections;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes calls that keep record data in an in-memory collection or array, such as {@code
 * seen.add(order.id())}, and describes them as trace events. They matter because no rollback or
 * redelivery resets that state.
 */
final class MemoryWrites {

  private static final Set<String> CLAIMING = Set.of("add", "putIfAbsent");

  private MemoryWrites() {}

  static Optional<Event.What> use(Invocation call) {
    boolean collection =
        call.type().isEmpty()
            || LibraryTypes.isCollection(call.typeName())
            || call.typeName().endsWith(".Cache")
            || call.typeName().endsWith(".LoadingCache");
    return LibraryMethod.ADDS.has(call.method()) && collection ? fill(call) : Optional.empty();
  }

  /** Returns the event of a call or an assignment that fills a collection or an array. */
  static Optional<Event.What> fill(Invocation call) {
    if (Sources.ofAll(call.arguments(), call.state()).isEmpty() || holdsProtocol(call)) {
      return Optional.empty();
    }
    return Syntax.receiverAt(call.site(), call.frame())
        .flatMap(code -> Indirections.variableOf(code, call.frame()))
        .flatMap(TypedExpression::variable)
        .filter(variable -> !(variable instanceof FieldSymbol field) || isLasting(field, call))
        .map(variable ->
            LibraryTypes.isConcurrentQueue(call.typeName())
                ? Event.Plain.ENQUEUES
                : new Event.Remembers(variable, CLAIMING.contains(call.method())));
  }

  /** Offsets and the futures of sends are what a correct loop collects. */
  private static boolean holdsProtocol(Invocation call) {
    return call.arguments().stream()
        .flatMap(argument ->
            Stream.concat(
                argument.typeIfOpaque().stream(),
                call.state().objects(argument, HeapObject.LibraryObject.class).stream()
                    .map(HeapObject.LibraryObject::type)))
        .anyMatch(type ->
            type.is(KafkaTypes.TOPIC_PARTITION)
                || type.is(KafkaTypes.OFFSET_AND_METADATA)
                || type.simpleName().endsWith("Future"));
  }

  /**
   * Returns whether a field outlives the record. Those of data, and of objects that the processing
   * creates, do not.
   */
  private static boolean isLasting(FieldSymbol field, Invocation call) {
    return field.declaration().isStatic()
        || call.state()
            .object(call.frame().self(), Instance.class)
            .filter(self -> outlivesRecord(self, call.frame()))
            .isPresent();
  }

  private static boolean outlivesRecord(Instance self, Frame frame) {
    if (self.creation().isEmpty()) {
      return !self.isHandedOut();
    }
    Site creation = self.creation().get();
    if (frame.isIn(FlowFact.class)) {
      return true;
    }
    return frame.isWatched()
        ? frame.entered().stream()
            .noneMatch(method -> method.declaration().site().contains(creation))
        : frame.loops().stream().noneMatch(loop -> loop.contains(creation));
  }
}
