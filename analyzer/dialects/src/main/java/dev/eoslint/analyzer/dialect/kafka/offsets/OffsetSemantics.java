package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.consumer.Batches;
import dev.eoslint.analyzer.dialect.kafka.typestate.OffsetTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Reply;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Offsets of records, the objects that carry them, and metadata of consumer groups. */
public record OffsetSemantics(FactCollector facts) {

  /** Attribute of group metadata that is made by hand: the group id. */
  static final String GROUP_ID = "group id";

  /** Attribute of group metadata that a consumer hands out: its {@code group.id}. */
  public static final String GROUP_OF_CONSUMER = "group of the consumer";

  private static final String OFFSET = "offset of a record";
  private static final String CONTENT = "content";

  private static final Set<String> PASS_RECORDS_ON =
      Set.of(
          KafkaTypes.CONSUMERS + "ConsumerInterceptor",
          KafkaTypes.CONSUMER,
          KafkaTypes.KAFKA_CONSUMER);

  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.calls(KafkaTypes.CONSUMER_RECORD, "offset")) {
      return Optional.of(
          facts.trace().handling().retriesCopies()
              ? AbstractValue.of(
                  new Value.Random(Handling.OFFSET_OF_COPY, List.of(invocation.site())))
              : offset(invocation));
    } else if (invocation.method().equals("longValue")
        || invocation.calls("java.lang.Long", "valueOf")) {
      return invocation
          .receiver()
          .or(() -> invocation.argument(0))
          .filter(AbstractValue::isQuantity);
    } else if (invocation.calls(KafkaTypes.CONSUMER_RECORDS, "nextOffsets")) {
      return Optional.of(AbstractValue.derivedFrom(invocation.derivedResult().sources()));
    } else if (invocation.calls(KafkaTypes.GROUP_METADATA, "groupId")) {
      return Optional.of(
          invocation
              .receiverAttribute(GROUP_OF_CONSUMER)
              .orElseGet(() -> AbstractValue.ofType(JavaType.library("java.lang.String"))));
    } else if (invocation.creates(KafkaTypes.OFFSET_AND_METADATA)) {
      return Optional.of(offsetAndMetadata(invocation));
    } else if (invocation.creates(KafkaTypes.GROUP_METADATA)) {
      return Optional.of(groupMetadata(invocation));
    }
    return Optional.empty();
  }

  /**
   * Notes records that a consumer passes on without the offsets that follow them.
   *
   * <p>Source: {@code ConsumerRecords.nextOffsets}, since clients 4.0; the constructor without them
   * leaves them empty.
   */
  public void noteDroppedNextOffsets(Invocation invocation) {
    TypeSymbol type = invocation.frame().type();
    if (invocation.creates(KafkaTypes.CONSUMER_RECORDS)
        && invocation.arguments().size() == 1
        && type.superTypeNames().stream().anyMatch(PASS_RECORDS_ON::contains)) {
      facts.see(
          new PollingFault(
              PollingFault.Kind.NEXT_OFFSETS_DROPPED,
              invocation.site(),
              type.declaration().nameSite(),
              invocation.frame().path()));
    }
  }

  /**
   * Returns the offset of a record. The value remembers that it is one; what is computed from it
   * does not.
   */
  public static AbstractValue offset(Invocation invocation) {
    State state = invocation.state();
    Set<Integer> sources =
        Batches.without(Sources.ofAll(invocation.receiver().stream().toList(), state), state);
    int offset = marker(invocation);
    Set<Integer> marked = new TreeSet<>(sources);
    marked.add(offset);
    return new Opaque(
        Optional.empty(),
        marked,
        Optional.of(new Reply(offset, /* negated= */ false, /* quantity= */ true)));
  }

  /** One object stands for all offsets that are read at one place. */
  private static int marker(Invocation invocation) {
    State state = invocation.state();
    String name = OFFSET + " at " + invocation.site();
    Optional<Integer> known = state.singleton(name);
    if (known.isPresent()) {
      return known.get();
    }
    int created = invocation.newObject(OFFSET, Map.of()).id();
    state.rememberSingleton(name, created);
    return created;
  }

  private static AbstractValue offsetAndMetadata(Invocation invocation) {
    State state = invocation.state();
    AbstractValue content = AbstractValue.derivedFrom(Sources.ofAll(invocation.arguments(), state));
    int object =
        invocation.newObject(KafkaTypes.OFFSET_AND_METADATA, Map.of(CONTENT, content)).id();
    if (invocation.argument(0).filter(offset -> isOffsetOfRecord(offset, state)).isPresent()
        && !isSoughtAgain(invocation)) {
      state.setStatus(object, new OffsetTypestate.LastOffset(invocation.site()));
    } else if (invocation.argument(0).filter(offset -> skips(offset, state)).isPresent()) {
      state.setStatus(object, new OffsetTypestate.SkippingOffset(invocation.site()));
    }
    return new AbstractValue.Reference(object);
  }

  /** Code that seeks back to a record has not processed it, so its offset is the next one. */
  private static boolean isSoughtAgain(Invocation creation) {
    return CallStack.around(creation.site(), creation.frame()).stream()
        .map(CallStack.Enclosing::statement)
        .filter(Statement.Block.class::isInstance)
        .limit(1)
        .flatMap(block -> ((Statement.Block) block).statements().stream())
        .anyMatch(each ->
            each instanceof Statement.ExpressionStatement only
                && only.expression().isCallOf("seek"));
  }

  private static boolean isOffsetOfRecord(AbstractValue value, State state) {
    return value
        .reply()
        .filter(reply -> !reply.negated())
        .flatMap(reply -> state.object(reply.question(), LibraryObject.class))
        .filter(object -> object.type().is(OFFSET))
        .isPresent();
  }

  /** Whether a number above one is added to the offset of a record. */
  private static boolean skips(AbstractValue value, State state) {
    boolean ofRecord =
        value.sources().stream()
            .flatMap(source -> state.object(source).stream())
            .anyMatch(object -> object instanceof LibraryObject it && it.type().is(OFFSET));
    return ofRecord
        && value.asValue() instanceof Value.Composite sum
        && sum.parts().size() == 2
        && sum.parts().get(0) instanceof Value.Unknown
        && sum.parts()
            .get(1)
            .text()
            .filter(added -> added.length() == 1 && Numerals.exceeds(added, 1))
            .isPresent();
  }

  private static AbstractValue groupMetadata(Invocation invocation) {
    List<AbstractValue> given = invocation.arguments();
    return invocation.newObject(
        KafkaTypes.GROUP_METADATA, given.size() == 1 ? Map.of(GROUP_ID, given.get(0)) : Map.of());
  }
}
