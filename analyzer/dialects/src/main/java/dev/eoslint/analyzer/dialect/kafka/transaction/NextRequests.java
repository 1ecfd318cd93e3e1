package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.producer.SharedProducers;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.ChangedVariables;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.engine.witness.PathTrace;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Carries a broken producer from one request, record or tick over to the next. The interpreter runs
 * a handler once, but its framework calls it again, and that call begins on the same producer.
 */
public final class NextRequests {
  private final FactCollector facts;
  private final Map<Integer, Begin> firstBegins = new LinkedHashMap<>();
  private int execution;

  private record Begin(Invocation call, PathTrace way) {}

  public NextRequests(FactCollector facts) {
    this.facts = facts;
  }

  /** Notes a call of a producer before it is known whether it fails. */
  public void attempts(Invocation call) {
    forgetOtherExecutions();
    if (call.method().equals(ProducerCall.Kind.BEGIN.method())
        && call.receivers().size() == 1
        && isInHandler(call.frame())) {
      firstBegins.putIfAbsent(
          call.receivers().get(0), new Begin(call, Witnesses.wayTo(call.state())));
    }
  }

  /**
   * Records the next call's begin for each producer that a fatal error has left unusable. If the
   * handler has returned normally, its framework has no reason to stop. An exception proves less,
   * since an error handler may shut the application down.
   */
  public void executionEnds(State state, boolean normally, Frame frame) {
    forgetOtherExecutions();
    if (frame.detachments() == 0) {
      firstBegins.forEach(
          (producer, begin) -> repeat(begin, normally, Sightings.atEnd(producer, state, frame)));
    }
  }

  /** Returns whether the next call of the handler that ends here begins on the same producer. */
  public boolean beginsAgain(int producer, State state, Frame frame) {
    forgetOtherExecutions();
    Begin begin = firstBegins.get(producer);
    return begin != null
        && frame.detachments() == 0
        && isUsedAgain(begin, Sightings.atEnd(producer, state, frame));
  }

  /**
   * Returns whether a method on the way to that begin can catch a failure of the producer, and so
   * may stop the service.
   */
  public boolean handlesFailures(int producer) {
    return Stream.ofNullable(firstBegins.get(producer))
        .flatMap(begin -> begin.call().frame().entered().stream())
        .flatMap(Syntax::caughtTypes)
        .anyMatch(name ->
            KafkaExceptions.isCatchAll(name)
                || KafkaExceptions.isKafkas(name)
                || !name.contains("."));
  }

  /**
   * Returns whether the handler that ends here has caught an exception and gone on, so that its
   * next call begins on the same producer.
   */
  public boolean goesOnAfter(ProducerState.Caught caught, int producer, State state, Frame frame) {
    return beginsAgain(producer, state, frame)
        && tellsNobody(
            caught,
            Objects.requireNonNull(firstBegins.get(producer)).call().frame(),
            Sightings.atEnd(producer, state, frame));
  }

  private void repeat(Begin begin, boolean returned, Sightings end) {
    for (Typestate status : end.state().statuses(end.producer())) {
      Optional<ProducerState.Caught> caught = fatalErrorOf(status);
      if (caught.isPresent() && isUsedAgain(begin, end)) {
        Sighting seen = end.of(status).withKnownStart();
        Frame frame = begin.call().frame();
        facts.see(
            new ProducerCallFact(
                begin.call().site(),
                ProducerCall.Kind.BEGIN,
                Map.of(
                    ProtocolRecord.stateOf(status),
                    returned && tellsNobody(caught.get(), frame, end)
                        ? seen
                        : seen.limitedTo(Proof.UNKNOWN_PATH)),
                facts.client(end.producer()),
                /* conditional= */ false,
                /* handling= */ false,
                frame.path()));
      }
    }
  }

  private static boolean isInHandler(Frame frame) {
    return frame.detachments() == 0
        && !frame.isStartup()
        && frame.entered().stream()
            .limit(1)
            .anyMatch(entry -> Handlers.isOne(entry) || Handlers.threads(entry).isPresent());
  }

  /** An abort that fails on the broken producer is a mistake of its own. */
  private static Optional<ProducerState.Caught> fatalErrorOf(Typestate status) {
    if (status instanceof FatalError failed && failed.abort().isEmpty()) {
      return failed.caught();
    }
    return status instanceof ProducerTypestate.Closed closed ? closed.after() : Optional.empty();
  }

  /**
   * A flag such as {@code fenced} may turn the next call away, and code may replace the producer.
   */
  private boolean isUsedAgain(Begin begin, Sightings end) {
    return !begin.way().testsOwnState()
        && outlivesCall(end)
        && holdersOf(end).noneMatch(begin.call().engine()::isReassigned);
  }

  private boolean outlivesCall(Sightings end) {
    return SharedProducers.isShared(end.producer(), end.state(), facts)
        || holdersOf(end).map(FieldSymbol::owner).anyMatch(SingletonBeans::isReusedInTurns);
  }

  /**
   * Returns whether the catch block touches no shared state but the producer. With {@code healthy =
   * false} or {@code Health.down()}, a probe may restart the service.
   */
  private static boolean tellsNobody(ProducerState.Caught caught, Frame frame, Sightings end) {
    Optional<MethodSymbol> method = Syntax.methodAround(caught.handler(), frame);
    if (method.isEmpty()) {
      return false;
    }
    TypeSymbol type = method.get().owner();
    List<FieldSymbol> holders = holdersOf(end).toList();
    return Syntax.handlersAround(caught.handler(), method.get())
        .filter(handler -> handler.site().equals(caught.handler()))
        .flatMap(handler -> ChangedVariables.usesIn(handler.body(), type).stream())
        .allMatch(use ->
            use.field()
                .map(holders::contains)
                .orElseGet(() ->
                    use.local().isPresent()
                        || use.likelyType().flatMap(JavaType::symbol).isEmpty()));
  }

  /** Returns the fields through which the producer is reached. */
  private static Stream<FieldSymbol> holdersOf(Sightings end) {
    State state = end.state();
    return state.objectIds().stream()
        .flatMap(id -> state.object(id, Instance.class).stream())
        .flatMap(holder -> fieldsLeadingTo(end.producer(), holder, state));
  }

  private static Stream<FieldSymbol> fieldsLeadingTo(int producer, Instance holder, State state) {
    return holder.fields().entrySet().stream()
        .filter(field -> Sources.reachable(field.getValue(), state).contains(producer))
        .flatMap(field -> holder.type().field(field.getKey()).stream());
  }

  /** Object ids mean nothing in another execution. */
  private void forgetOtherExecutions() {
    if (execution != facts.execution()) {
      execution = facts.execution();
      firstBegins.clear();
    }
  }
}
