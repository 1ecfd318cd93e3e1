package dev.eoslint.analyzer.facts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ManagerLookup;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UsedGuess;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The log of one execution, in the order in which the interpreter first reached each place. */
public final class Trace {
  private static final LibraryObject MARKER =
      new LibraryObject(JavaType.library("step of a trace"), Optional.empty(), Map.of());

  private final Map<Place, TracedStep> steps = new LinkedHashMap<>();
  private final Map<Integer, Fork> forks = new HashMap<>();
  private final Map<MethodSymbol, ManagerLookup> kafkaByDefault = new HashMap<>();
  private final Map<Site, ManagerLookup> kafkaTemplates = new HashMap<>();
  private final Map<MethodSymbol, Site> afterCommit = new HashMap<>();
  private Optional<Delivery> delivery = Optional.empty();

  private Optional<FlowFact> listener = Optional.empty();
  private Optional<MethodSymbol> givenUp = Optional.empty();
  private final List<Event> events = new ArrayList<>();
  private final Set<UsedGuess> guesses = new LinkedHashSet<>();
  private final Set<List<Object>> visits = new HashSet<>();
  private final LibraryCalls calls = new LibraryCalls();

  /** The frame of the last library call on each thread that leads to the current one. */
  private final List<Frame> threads = new ArrayList<>();

  private boolean polled;

  /** The number of events before the last call that the interpreter has skipped. */
  private OptionalInt lastSkip = OptionalInt.empty();

  private final Recording recording = new Recording();
  private final CallMeanings meanings = new CallMeanings(recording);
  private final Handling handling = new Handling();

  Trace() {}

  private record Place(Site site, List<CallStep> path, boolean work) {}

  /** Records that {@code call} performs {@code operation} on its receiver and arguments. */
  @CanIgnoreReturnValue
  public TracedStep add(Operation operation, Invocation call) {
    List<AbstractValue> operands = new ArrayList<>(call.arguments());
    call.receiver().ifPresent(operands::add);
    return add(operation, call.site(), operands, call.state(), call.frame());
  }

  /** Records that {@code call} waits for the steps that flow into {@code result}. */
  public void await(AbstractValue result, Invocation call) {
    add(Operation.Basic.WAIT, call.site(), List.of(result), call.state(), call.frame());
  }

  /**
   * Records a step. Only the first visit of a place counts: in a later round of a loop, each step
   * would seem to follow all the others.
   */
  @CanIgnoreReturnValue
  public TracedStep add(
      Operation operation, Site site, List<AbstractValue> operands, State state, Frame frame) {
    Place place = new Place(site, frame.path(), operation != Operation.Basic.WAIT);
    TracedStep step = steps.get(place);
    if (step == null) {
      Set<Integer> sources = Sources.ofAll(operands, state);
      Set<Integer> queries = QueryDecisions.questions(AbstractValue.derivedFrom(sources), state);
      step =
          new TracedStep(
              state.allocate(MARKER),
              operation,
              site,
              frame,
              sources,
              queries,
              passed(state),
              forkOf(site, frame));
      steps.put(place, step);
      if (step.isWork() || step.is(Operation.Basic.ACKNOWLEDGE)) {
        meanings.happens(site, frame);
      }
      add(new Event.Traced(step), site, frame);
    }
    return step;
  }

  /** Adds an event, unless it only constructs a bean or was seen in an earlier round of a loop. */
  public void add(Event.What what, Site site, Frame frame) {
    List<Object> visit = List.of(what, site, frame.path(), frame.detachments());
    if (!frame.isStartup() && visits.add(visit)) {
      List<Frame> starters =
          new ArrayList<>(threads.subList(0, Math.min(threads.size(), frame.detachments())));
      Collections.reverse(starters);
      Event event = new Event(events.size(), what, site, frame, starters);
      polled |= event.calls("poll");
      events.add(event);
    }
  }

  /** Says that code has an effect or guards a send, which {@code action} yields at the end. */
  public void acts(Supplier<Optional<? extends Action>> action, Invocation call) {
    meanings.happens(call.site(), call.frame());
    add(new Event.Judged(action), call.site(), call.frame());
  }

  /** Notes where a library call is made, which may start code on another thread. */
  public void standsAt(Frame frame) {
    threads.subList(Math.min(threads.size(), frame.detachments()), threads.size()).clear();
    while (threads.size() <= frame.detachments()) {
      threads.add(frame);
    }
  }

  /** Returns whether the execution is the call of a listener, or has polled so far. */
  public boolean consumes() {
    return polled || listener.isPresent();
  }

  /** Returns whether code in {@code frame} can belong to a flow that consumes records. */
  public boolean mayConsume(Frame frame) {
    return consumes() || frame.isWatched() || frame.detachments() > 0;
  }

  /** Returns the steps and all else that bears on a verdict. */
  public List<Event> events() {
    return Collections.unmodifiableList(events);
  }

  /**
   * Returns whether an unknown annotation or aspect wraps a method around a call at {@code site}.
   */
  public boolean isWrapped(Site site, Frame frame) {
    return events.stream()
        .filter(event ->
            event.what() instanceof Event.Attached attached
                && attached.matters() == Event.Matters.ALWAYS)
        .anyMatch(event ->
            event.site().contains(site)
                || frame.path().stream().anyMatch(step -> event.site().contains(step.site())));
  }

  public LibraryCalls calls() {
    return calls;
  }

  void belongsTo(FlowFact flow) {
    listener = Optional.of(flow);
  }

  /** Returns the listener whose call the execution is. */
  public Optional<FlowFact> listener() {
    return listener;
  }

  /** Says that the engine has not followed the entry point to its end. */
  public void givesUp(MethodSymbol root) {
    givenUp = Optional.of(root);
  }

  /** Says that the interpreter has skipped a call, whose events are therefore missing. */
  public void markShallow() {
    lastSkip = OptionalInt.of(events.size());
  }

  public boolean isShallow() {
    return lastSkip.isPresent();
  }

  /** Returns whether the interpreter has skipped a call after an event. */
  public boolean skipsCallAfter(Event event) {
    return lastSkip.orElse(0) > event.order();
  }

  public Optional<MethodSymbol> givenUp() {
    return givenUp;
  }

  private Set<Integer> passed(State state) {
    return steps.values().stream()
        .map(TracedStep::id)
        .filter(id -> state.object(id).isPresent())
        .collect(Collectors.toSet());
  }

  /** An asynchronous client forks and has its effect in one call. */
  private Optional<Fork> forkOf(Site site, Frame frame) {
    return Optional.ofNullable(forks.get(frame.detachments() + 1))
        .filter(fork -> fork.site().equals(site))
        .or(() -> Optional.ofNullable(forks.get(frame.detachments())));
  }

  /** Says what starts the code that next runs with this number of {@link Frame#detachments}. */
  public void startedBy(int detachments, Optional<Fork> fork) {
    fork.ifPresentOrElse(known -> forks.put(detachments, known), () -> forks.remove(detachments));
  }

  /** Says that the execution is the call of a listener. */
  public void deliveredBy(Delivery container) {
    delivery = Optional.of(container);
  }

  public Optional<Delivery> delivery() {
    return delivery;
  }

  /** Says that the annotation of {@code method} gets Kafka's manager instead of the database's. */
  public void markKafkaByDefault(MethodSymbol method, ManagerLookup lookup) {
    kafkaByDefault.put(method, lookup);
  }

  /** Says the same of the {@code TransactionTemplate} that is executed at {@code call}. */
  public void markKafkaByDefault(Site call, ManagerLookup lookup) {
    kafkaTemplates.put(call, lookup);
  }

  /**
   * Returns such a lookup around {@code step}, unless code has opened a database transaction there
   * with a manager of its own.
   */
  public Optional<ManagerLookup> kafkaByDefault(TracedStep step) {
    Optional<TransactionBoundary> database = step.transactions().database();
    if (database.isPresent()) {
      // An annotation that cannot work as it is counts as the database's, as it will after its fix.
      Site opened = database.get().site();
      return Optional.ofNullable(kafkaTemplates.get(opened))
          .or(() -> outermost(kafkaByDefault, step.frame()).filter(it -> it.site().equals(opened)));
    }
    return outermost(kafkaByDefault, step.frame())
        .or(() ->
            Stream.concat(
                    step.frame().path().stream().map(CallStep::site),
                    step.transactions().kafka().stream().map(ScopeFact::begin))
                .flatMap(call -> Stream.ofNullable(kafkaTemplates.get(call)))
                .findFirst());
  }

  /** Says that a framework calls {@code method} only after a transaction has committed. */
  public void markAfterCommit(MethodSymbol method, Site declaration) {
    afterCommit.put(method, declaration);
  }

  /** Returns where the outermost such method of {@code frame} is declared to be one. */
  public Optional<Site> afterCommit(Frame frame) {
    return outermost(afterCommit, frame);
  }

  private static <T> Optional<T> outermost(Map<MethodSymbol, T> marks, Frame frame) {
    return frame.entered().stream().filter(marks::containsKey).findFirst().map(marks::get);
  }

  /** Returns the matching steps, without the start-up work of beans, which is no listener's. */
  public Stream<TracedStep> steps(Predicate<TracedStep> filter) {
    return steps.values().stream()
        .filter(filter)
        .filter(step -> !step.frame().isStartup())
        .filter(step -> delivery.isEmpty() || !step.frame().isIn(Frame.Background.class));
  }

  public Stream<TracedStep> steps(Operation.Basic kind) {
    return steps(step -> step.is(kind));
  }

  public boolean has(Predicate<TracedStep> filter) {
    return steps(filter).findAny().isPresent();
  }

  public boolean has(Operation.Basic kind) {
    return has(step -> step.is(kind));
  }

  /** Returns the interpreter's log of the execution. */
  public Recording recording() {
    return recording;
  }

  public CallMeanings meanings() {
    return meanings;
  }

  public Handling handling() {
    return handling;
  }

  /** Returns what notes the guesses from names at {@code place}. */
  public Guesser guesserAt(Site place) {
    return (guess, name) -> guesses.add(new UsedGuess(place, guess.id(), name, guess.question()));
  }

  public List<UsedGuess> guesses() {
    return List.copyOf(guesses);
  }
}
