package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.LateWork;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.dialect.aop.Advices;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Works out a pipeline's coarse properties ({@link FlowTrait}s), such as having a transaction or a
 * possible early commit, which decide whether the active rules need it model checked. It reads only
 * settings and recorded events, and builds no program. Code that was not followed gives no trait,
 * as the search would find nothing in it either.
 */
public final class FlowTraits {

  /** The methods by which a listener acknowledges a record. */
  public static final Set<String> ACKNOWLEDGMENTS = Set.of("acknowledge", "ack");

  private FlowTraits() {}

  /** Returns the traits of a flow that would be searched as {@code plans}. */
  public static Set<FlowTrait> of(FlowCode code, List<Programs.Plan> plans) {
    Set<FlowTrait> traits = EnumSet.of(code.onlyProduces() ? FlowTrait.SENDER : FlowTrait.CONSUMER);
    traits.addAll(ofConsumer(code.flow()));
    plans.forEach(plan -> plan.container().map(FlowTraits::ofContainer).ifPresent(traits::addAll));
    if (code.loop().isPresent()) {
      traits.addAll(List.of(FlowTrait.POLL_LOOP, FlowTrait.EARLY_COMMIT));
    }
    if (code.isTransactional() || code.has(FlowTraits::isOfTransaction)) {
      traits.add(FlowTrait.TRANSACTION);
    }
    if (code.onlyProduces()) {
      traits.remove(FlowTrait.EARLY_COMMIT);
    } else if (code.has(event -> mayCommitEarly(event, code.trace()))
        || plans.stream().anyMatch(FlowTraits::startsLateWork)) {
      traits.add(FlowTrait.EARLY_COMMIT);
    }
    return traits;
  }

  /** Returns the traits of a listener that are known before its code runs. */
  static Set<FlowTrait> beforeRun(FlowFact listener, Trace trace) {
    Set<FlowTrait> traits = EnumSet.of(FlowTrait.CONSUMER);
    traits.addAll(ofConsumer(listener));
    trace
        .delivery()
        .map(it -> Containers.of(listener, it, trace.handling(), Container.Signature.PLAIN))
        .map(FlowTraits::ofContainer)
        .ifPresent(traits::addAll);
    return traits;
  }

  /** Returns the traits that a listener gets from the code that it has run. */
  static Set<FlowTrait> ofCode(Trace trace, List<Adviser> advisers) {
    Set<FlowTrait> traits = EnumSet.noneOf(FlowTrait.class);
    if (trace.events().stream().anyMatch(FlowTraits::isOfTransaction)) {
      traits.add(FlowTrait.TRANSACTION);
    }
    if (trace.events().stream().anyMatch(event -> mayCommitEarly(event, trace))
        || startsLateWork(
            trace,
            trace.calls().all().filter(call -> !call.frame().isStartup()).toList(),
            trace.events().stream().flatMap(event -> event.frame().entered().stream()),
            advisers)) {
      traits.add(FlowTrait.EARLY_COMMIT);
    }
    return traits;
  }

  /** Returns whether each method with a library call in {@code trace} may give it a trait. */
  static Map<MethodSymbol, Boolean> byMethod(Trace trace) {
    Map<MethodSymbol, Boolean> gives = new HashMap<>();
    trace
        .calls()
        .all()
        .forEach(call ->
            call.frame()
                .method()
                .ifPresent(method -> gives.merge(method, isLate(call, trace), Boolean::logicalOr)));
    trace.events().stream()
        .filter(event ->
            isOfTransaction(event)
                || event.what() instanceof Event.ClientCall
                || event.is(Operation.Basic.ACKNOWLEDGE))
        .forEach(event -> event.frame().method().ifPresent(method -> gives.put(method, true)));
    return gives;
  }

  private static Set<FlowTrait> ofConsumer(FlowFact flow) {
    boolean uncommitted =
        flow.consumer().stream()
            .flatMap(consumer -> consumer.settings("isolation.level"))
            .map(level -> level.value().textByDefault().orElse("").toLowerCase(Locale.ROOT))
            .anyMatch(level -> level.endsWith("uncommitted"));
    return uncommitted ? Set.of(FlowTrait.ASKS_FOR_UNCOMMITTED) : Set.of();
  }

  private static Set<FlowTrait> ofContainer(Container container) {
    Set<FlowTrait> traits = EnumSet.noneOf(FlowTrait.class);
    if (container.transactional()) {
      traits.add(FlowTrait.TRANSACTION);
    }
    if (container.commitsAhead() || container.task().isPresent()) {
      traits.add(FlowTrait.EARLY_COMMIT);
    }
    return traits;
  }

  /** Returns whether an event lies in a Kafka transaction, or may. */
  public static boolean isOfTransaction(Event event) {
    return !Transactions.around(event.frame()).kafka().isEmpty()
        || event.calls(
            "beginTransaction", "sendOffsetsToTransaction", "commitTransaction", "abortTransaction")
        || event.has(Event.Trait.PERHAPS_IN_TRANSACTION)
        || event.step().stream()
            .flatMap(step ->
                step.operation() instanceof Operation.Send send
                    ? send.producer().stream()
                    : Stream.empty())
            .anyMatch(producer -> !producer.identities().isEmpty());
  }

  private static boolean startsLateWork(Programs.Plan plan) {
    return startsLateWork(
        plan.trace(),
        plan.trace().calls().all().filter(call -> isPartOf(call, plan)).toList(),
        plan.code().methods().stream(),
        plan.code().advisers());
  }

  private static boolean startsLateWork(
      Trace trace,
      List<LibraryCalls.Call> calls,
      Stream<MethodSymbol> methods,
      List<Adviser> advisers) {
    return calls.stream().anyMatch(call -> isLate(call, trace))
        || Stream.concat(methods, calls.stream().flatMap(call -> call.frame().entered().stream()))
            .distinct()
            .anyMatch(method -> Advices.mayRunElsewhere(advisers, method));
  }

  /** A recoverer is recorded with the start-up code that creates its error handler. */
  private static boolean isPartOf(LibraryCalls.Call call, Programs.Plan plan) {
    Site root = plan.roots().get(0).site();
    return plan.role() == Programs.Role.RECOVERER
        ? root.contains(call.site())
            || call.frame().path().stream().anyMatch(step -> root.contains(step.site()))
        : !call.frame().isStartup();
  }

  private static boolean isLate(LibraryCalls.Call call, Trace trace) {
    return LateWork.mayStartAt(
        call.type(), call.method(), call.takesObject() && runsElsewhere(call, trace));
  }

  private static boolean runsElsewhere(LibraryCalls.Call call, Trace trace) {
    return trace.recording().visits(call.site(), call.method()).stream()
        .flatMap(visit -> visit.ran().stream())
        .anyMatch(Visit.Run::elsewhere);
  }

  private static boolean mayCommitEarly(Event event, Trace trace) {
    return (event.is(Operation.Basic.ACKNOWLEDGE) && !comesLast(event, trace))
        || event.is(Operation.Basic.REPOSITION)
        || event.calls("commitSync", "commitAsync")
        || event.what() == Event.Plain.ENQUEUES;
  }

  /**
   * Returns whether an acknowledgment follows all work of its listener. That must be plain to see:
   * a helper may be skipped, a returned value may be sent, and a transaction commits afterward.
   */
  private static boolean comesLast(Event acknowledgment, Trace trace) {
    Frame frame = acknowledgment.frame();
    List<Event> events = trace.events();
    return frame.path().isEmpty()
        && frame.detachments() == 0
        && frame.loops().isEmpty()
        && frame.method().filter(FlowTraits::returnsNothing).isPresent()
        && Transactions.around(frame).isNone()
        && !trace.skipsCallAfter(acknowledgment)
        && events.subList(acknowledgment.order(), events.size()).stream()
            .allMatch(later ->
                later.is(Operation.Basic.ACKNOWLEDGE) || later.what() == Event.Plain.READS_RECORD);
  }

  static boolean returnsNothing(MethodSymbol method) {
    return method.declaration().returnType().simpleName().equals("void");
  }
}
