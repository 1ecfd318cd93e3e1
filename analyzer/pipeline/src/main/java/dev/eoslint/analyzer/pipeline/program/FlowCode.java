package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code of one pipeline ("flow") as one execution of the abstract interpreter saw it: the
 * recorded events that belong to it, such as sends and commits, and its poll loop if it has one.
 * The later stages of the analysis query it.
 */
public final class FlowCode {

  private final FlowFact flow;
  private final Trace trace;
  private final Optional<PollLoop> loop;
  private final List<Site> stated;
  private final Ownership unit;
  private final List<Event> events = new ArrayList<>();
  private @Nullable Set<MethodSymbol> methods;

  FlowCode(FlowFact flow, Trace trace, Optional<PollLoop> loop, Ownership unit) {
    this.unit = unit;
    this.flow = flow;
    this.trace = trace;
    this.loop = loop;
    this.stated = flow.outputs().stream().map(FlowFact.Output::site).toList();
  }

  void add(Event event) {
    events.add(event);
    methods = null;
  }

  public FlowFact flow() {
    return flow;
  }

  public Trace trace() {
    return trace;
  }

  public List<Adviser> advisers() {
    return unit.advisers();
  }

  /** Returns whether a loop of the same execution polls. */
  boolean isPollLoop(Site site) {
    return unit.isPollLoop(trace, site);
  }

  /** Returns whether other code, such as a timer or a worker, commits for its poll loop. */
  boolean isCommittedElsewhere() {
    return loop.filter(unit::isCommittedElsewhere).isPresent();
  }

  public Optional<PollLoop> loop() {
    return loop;
  }

  public Stream<Event> events(Predicate<Event> filter) {
    return events.stream().filter(filter);
  }

  public boolean has(Predicate<Event> filter) {
    return events.stream().anyMatch(filter);
  }

  public Stream<ClientFact> producersAt(Site send) {
    return events(event -> event.isSend() && event.site().equals(send))
        .flatMap(event -> event.step().stream())
        .flatMap(step -> ((Operation.Send) step.operation()).producer().stream());
  }

  /**
   * Returns whether no transaction is open on this way to a send of kafka-clients, and its producer
   * has a transactional id at most under a condition.
   */
  public boolean isInPlainMode(Event send) {
    List<Event.ClientCall> visits =
        events(event -> event.calls("send") && event.isAt(send.site(), send.frame().path()))
            .flatMap(event -> event.as(Event.ClientCall.class).stream())
            .toList();
    return !visits.isEmpty() && visits.stream().allMatch(FlowCode::isPlain);
  }

  private static boolean isPlain(Event.ClientCall send) {
    return send.transactions().isEmpty()
        && !send.traits().contains(Event.Trait.PERHAPS_IN_TRANSACTION)
        && send.client().stream()
            .flatMap(producer -> producer.configs().stream())
            .flatMap(config -> config.lastSetting("transactional.id").stream())
            .anyMatch(Setting::conditional);
  }

  public boolean onlyProduces() {
    return flow.origin().kind() == Flow.Kind.PRODUCER;
  }

  /** Returns whether offsets are committed in a Kafka transaction. */
  public boolean isTransactional() {
    return loop.isPresent()
        ? has(event -> event.calls("sendOffsetsToTransaction"))
        : flow.claims().stream().anyMatch(claim -> claim.fact() == Claim.Commit.IN_TRANSACTION);
  }

  /** Returns the methods that hold its events, without those that only lead to a poll loop. */
  public Set<MethodSymbol> methods() {
    if (methods == null) {
      Set<MethodSymbol> found = new LinkedHashSet<>();
      events.forEach(event -> found.addAll(event.frame().entered()));
      loop.ifPresent(known ->
          known.poll().frame().entered().stream()
              .limit(known.path().size())
              .forEach(found::remove));
      methods = Collections.unmodifiableSet(found);
    }
    return methods;
  }

  public Stream<Site> reached() {
    return Stream.of(
            callIntoLibrary().stream(),
            methods().stream().map(method -> method.declaration().site()),
            events.stream()
                .filter(event -> event.isWork() || event.what() instanceof Event.ClientCall)
                .map(FlowCode::codeAround))
        .flatMap(sites -> sites);
  }

  /** Returns the call by which the application starts a loop of a library. */
  private Optional<Site> callIntoLibrary() {
    return loop.filter(any -> flow.entry().library().isPresent()).stream()
        .flatMap(known -> known.poll().frame().path().stream())
        .map(CallStep::site)
        .filter(call -> call.library().isEmpty())
        .reduce((outer, inner) -> inner);
  }

  /** A lambda can run after the method that it is written in has returned. */
  private static Site codeAround(Event event) {
    return Syntax.methodAround(event.site(), event.frame()).isPresent()
        ? event.site()
        : Syntax.declaredAround(event.site(), event.frame().type())
            .map(method -> method.declaration().site())
            .orElse(event.site());
  }

  /** Returns whether a dialect has stated the output of {@code send} itself. */
  public boolean isStated(Site send) {
    return stated.contains(send);
  }

  public Optional<Effect> effectAt(Site call) {
    return events(event -> event.site().equals(call))
        .flatMap(event -> Accesses.effectOf(event).stream())
        .findFirst();
  }

  /**
   * After a rollback, the container seeks past a recovered record before that recovery commits, so
   * its transaction does not confirm the sends of the recoverer.
   */
  boolean recoversAfterRollback() {
    return trace()
        .delivery()
        .flatMap(Delivery::errorHandler)
        .filter(Delivery.ErrorHandler::afterRollback)
        .isPresent();
  }

  /** Returns the last {@code beginTransaction()} before an event, if a commit follows the event. */
  public Optional<Event> beginBefore(Event event) {
    return events(begin -> begin.calls("beginTransaction") && begin.order() < event.order())
        .reduce((earlier, later) -> later)
        .filter(any ->
            has(commit -> commit.calls("commitTransaction") && commit.order() > event.order()));
  }
}
