package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.jdk.Durations;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.AbandonedProducer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;
import java.util.Set;

/**
 * Records that a producer may still hold in its buffer.
 *
 * <p>Source: {@code KafkaProducer.send} appends to {@code RecordAccumulator}; the thread that sends
 * is a daemon and ends with the process. {@code flush} and {@code close} wait for it.
 */
public record HeldRecords(FactCollector facts) {

  private static final String HOLDS = "holds records";
  private static final String GIVEN = "given to a library";

  /** Notes that {@code producer} is given a record. */
  public static void sent(int producer, Invocation invocation) {
    invocation
        .state()
        .setAttribute(producer, HOLDS, AbstractValue.known("true", invocation.site()));
  }

  /** Notes that what {@code producer} holds was waited for. */
  public static void waitedFor(int producer, State state) {
    // A flush before the first send says nothing about the records of a later loop.
    if (state.attribute(producer, HOLDS).isPresent()) {
      state.setAttribute(producer, HOLDS, AbstractValue.opaque());
    }
  }

  /** Notes that some call may take its time, or may keep the producers that it is given. */
  public static void called(Invocation invocation) {
    State state = invocation.state();
    for (int id : invocation.givenObjects()) {
      if (KafkaTypes.isProducer(state.object(id, LibraryObject.class).map(LibraryObject::type))) {
        state.setAttribute(id, GIVEN, AbstractValue.known("true", invocation.site()));
      }
    }
    // A call that waits for something else gives the producer time to send what it holds.
    boolean waits =
        LibraryMethod.BLOCKS.has(invocation.method())
            || (invocation.method().equals("get")
                && invocation.type().filter(HeldRecords::isFuture).isPresent());
    if (waits) {
      state.objectsWithStatus().forEach(id -> waitedFor(id, state));
    }
  }

  private static boolean isFuture(JavaType type) {
    return type.name().startsWith("java.util.concurrent.") && type.name().endsWith("Future");
  }

  /** Notes the producers that an execution leaves behind with records. */
  public void executionEnds(State state, int detachments) {
    for (int object : state.objectsWithStatus()) {
      if (holdsAlone(object, state, detachments) && !isHeld(object, state)) {
        note(object, Optional.empty(), state);
      }
    }
  }

  private void note(int producer, Optional<Site> closedAtOnce, State state) {
    Optional<ClientFact> client = facts.client(producer);
    Optional<Site> send =
        state
            .attribute(producer, HOLDS)
            .flatMap(holds -> holds.asValue().origins().stream().findFirst());
    if (client.isPresent() && send.isPresent()) {
      facts.protocol().closings().addAbandoned(send.get());
      facts.see(
          AbandonedProducer.class,
          model -> new AbandonedProducer(model.producer(client.get()), send.get(), closedAtOnce));
    }
  }

  /** Notes that {@code producer} is about to be closed: without any time it drops what it holds. */
  public void closes(int producer, Invocation close) {
    State state = close.state();
    boolean atOnce =
        close.argument(0).filter(timeout -> Durations.isZero(timeout, state)).isPresent();
    if (atOnce
        && isOnOrdinaryWay(producer, close.frame())
        && holdsAlone(producer, state, close.frame().detachments())) {
      note(producer, Optional.of(close.site()), state);
    }
  }

  /** After a failure, or where something decides on the way to close, records may not matter. */
  private boolean isOnOrdinaryWay(int producer, Frame frame) {
    return !frame.handlesException()
        && !frame.isPerhapsRun()
        && facts
            .creation(producer)
            .filter(created -> created.conditions().containsAll(frame.conditions()))
            .isPresent();
  }

  /** Returns whether some object holds the producer, closures where their code names it. */
  public static boolean isHeld(int producer, State state) {
    return state.objectIds().stream()
        .flatMap(other -> state.object(other).stream())
        .anyMatch(other ->
            other instanceof Closure closure ? uses(closure, producer) : holds(other, producer));
  }

  /** Whether it was made on this thread and has records that nothing else in view waits for. */
  private static boolean holdsAlone(int producer, State state, int detachments) {
    Set<Typestate> statuses = state.statuses(producer);
    return state.attribute(producer, HOLDS).filter(holds -> holds.isKnown(true)).isPresent()
        && state.attribute(producer, GIVEN).isEmpty()
        && !statuses.isEmpty()
        && statuses.stream().allMatch(ProducerTypestate.Created.class::isInstance)
        && ProducerCreation.threadOf(producer, state).equals(Optional.of(detachments));
  }

  /** Returns whether {@code object} holds the producer, other than as a closure. */
  static boolean holds(HeapObject object, int producer) {
    return Sources.parts(object).stream().anyMatch(value -> value.references().contains(producer));
  }

  /** A closure sees all variables around it; what it names is what it keeps. */
  private static boolean uses(Closure closure, int producer) {
    return Syntax.partsOf(closure.code()).stream()
        .flatMap(part -> part.simpleName().map(closure.captured()::get).stream())
        .anyMatch(value -> value.references().contains(producer));
  }
}
