package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.jdk.Durations;
import dev.eoslint.analyzer.engine.query.TreeWalk;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.SendingFacts;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records that a producer may still hold in its buffer.
 *
 * <p>Source: {@code KafkaProducer.send} appends to {@code RecordAccumulator}; the thread that sends
 * is a daemon and ends with the process. {@code flush} and {@code close} wait for it.
 */
public final class HeldRecords {

  private static final String HOLDS = "holds records";
  private static final String GIVEN = "given to a library";

  /** Calls that wait for something else give the producer time to send what it holds. */
  private static final Set<String> WAITS =
      Set.of(
          "sleep",
          "await",
          "join",
          "awaitTermination",
          "waitFor",
          "wait",
          "acquire",
          "take",
          "read",
          "readLine",
          "nextLine");

  private final FactCollector facts;

  public HeldRecords(FactCollector facts) {
    this.facts = facts;
  }

  /** Notes that {@code producer} is given a record. */
  public static void sent(int producer, Invocation invocation) {
    State state = invocation.state();
    set(producer, AbstractValue.known("true", invocation.site()), state);
  }

  /** Notes that what {@code producer} holds was waited for. */
  public static void waitedFor(int producer, State state) {
    set(producer, AbstractValue.opaque(), state);
  }

  private static void set(int producer, AbstractValue holds, State state) {
    library(producer, state).ifPresent(object -> state.update(producer, object.with(HOLDS, holds)));
  }

  private static Optional<LibraryObject> library(int object, State state) {
    return state.object(object, LibraryObject.class);
  }

  /** Notes that some call may take its time, or may keep the producers that it is given. */
  public static void called(Invocation invocation) {
    State state = invocation.state();
    for (int id : invocation.givenObjects()) {
      library(id, state)
          .filter(HeldRecords::isProducer)
          .ifPresent(each -> state.update(id, asGiven(each, invocation)));
    }
    boolean waits =
        WAITS.contains(invocation.method())
            || (invocation.method().equals("get")
                && invocation.type().filter(HeldRecords::isFuture).isPresent());
    if (waits) {
      state.objectsWithStatus().stream()
          .filter(id -> library(id, state).flatMap(object -> object.attribute(HOLDS)).isPresent())
          .forEach(id -> waitedFor(id, state));
    }
  }

  private static boolean isProducer(LibraryObject object) {
    return KafkaTypes.isProducer(Optional.of(object.type()));
  }

  private static LibraryObject asGiven(LibraryObject producer, Invocation invocation) {
    return producer.with(GIVEN, AbstractValue.known("true", invocation.site()));
  }

  private static boolean isFuture(JavaType type) {
    return type.name().startsWith("java.util.concurrent.") && type.name().endsWith("Future");
  }

  /** Notes the producers that an execution leaves behind with records. */
  public void executionEnds(State state, int detachments) {
    for (int object : state.objectsWithStatus()) {
      Optional<ClientFact> client = facts.client(object);
      Optional<LibraryObject> producer = library(object, state);
      if (client.isPresent()
          && producer.filter(each -> isLeft(each, object, state, detachments)).isPresent()) {
        note(producer.get(), client.get(), Optional.empty());
      }
    }
  }

  private void note(LibraryObject producer, ClientFact client, Optional<Site> closedAtOnce) {
    producer
        .attribute(HOLDS)
        .flatMap(holds -> holds.asValue().origins().stream().findFirst())
        .map(send -> new SendingFacts.Abandoned(client, send, closedAtOnce))
        .ifPresent(facts.sending()::add);
  }

  /** Notes that {@code producer} is about to be closed: without any time it drops what it holds. */
  public void closes(int producer, Invocation close) {
    State state = close.state();
    boolean atOnce =
        close.argument(0).filter(timeout -> Durations.isZero(timeout, state)).isPresent();
    if (atOnce && isOnOrdinaryWay(producer, close.frame())) {
      library(producer, state)
          .filter(each -> holdsAlone(each, producer, state, close.frame().detachments()))
          .ifPresent(
              each ->
                  facts
                      .client(producer)
                      .ifPresent(client -> note(each, client, Optional.of(close.site()))));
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

  private static boolean isLeft(LibraryObject producer, int id, State state, int detachments) {
    return holdsAlone(producer, id, state, detachments)
        && state.objectIds().stream()
            .flatMap(other -> state.object(other).stream())
            .noneMatch(other -> holds(other, id));
  }

  /** Whether it was made on this thread and has records that nothing else in view waits for. */
  private static boolean holdsAlone(LibraryObject producer, int id, State state, int detachments) {
    Set<Typestate> statuses = state.statuses(id);
    return producer.attribute(HOLDS).filter(holds -> holds.isKnown(true)).isPresent()
        && producer.attribute(GIVEN).isEmpty()
        && !statuses.isEmpty()
        && statuses.stream().allMatch(ProducerTypestate.Created.class::isInstance)
        && producer
            .attribute(ProducerCreation.DETACHMENTS)
            .flatMap(AbstractValue::text)
            .filter(String.valueOf(detachments)::equals)
            .isPresent();
  }

  /** Returns whether {@code object} holds the producer, closures where their code names it. */
  public static boolean holds(HeapObject object, int producer) {
    if (object instanceof Closure closure) {
      return uses(closure, producer);
    }
    return parts(object).stream().anyMatch(value -> value.references().contains(producer));
  }

  /** Returns what {@code object} holds; what a closure sees is not told. */
  static Collection<AbstractValue> parts(HeapObject object) {
    if (object instanceof Instance instance) {
      return instance.fields().values();
    } else if (object instanceof LibraryObject library) {
      return library.attributes().values();
    } else if (object instanceof Sequence sequence) {
      return sequence.elements();
    } else if (object instanceof ConfigMap map) {
      return map.entries().values().stream().map(Entry::value).toList();
    }
    return List.of();
  }

  /** A closure sees all variables around it; what it names is what it keeps. */
  private static boolean uses(Closure closure, int producer) {
    AtomicBoolean found = new AtomicBoolean();
    new TreeWalk(
            expression -> {
              if (expression instanceof Expression.Name name
                  && Optional.ofNullable(closure.captured().get(name.identifier()))
                      .filter(value -> value.references().contains(producer))
                      .isPresent()) {
                found.set(true);
              }
            })
        .visit(closure.code());
    return found.get();
  }
}
