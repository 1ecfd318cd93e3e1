package dev.eoslint.analyzer.dialect.mutiny;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** One subscription to a chain: runs what its operators are given, in the order of the events. */
public final class Subscription {

  /** The type on which the table of effects expects the wait for a Uni of another library. */
  private static final JavaType AWAIT = JavaType.library("io.smallrye.mutiny.groups.UniAwait");

  /** Bounds a chain whose alternatives share their upstream, which would multiply the work. */
  private static final int MOST_STAGES = 2_000;

  private static final Set<Kind> KEEPING_ITEM =
      Set.of(Kind.OBSERVE, Kind.DELAY, Kind.ON_TERMINATE, Kind.FILTER, Kind.FILTER_WHEN);

  /** What the subscriber does while the chain runs. */
  enum Mode {
    /** It waits for the outcome. */
    AWAITED,
    /** It gets a future, for which it may wait later. */
    FUTURE,
    /** It goes on as soon as the chain waits for anything. */
    DETACHED
  }

  private final Mode mode;
  private final Trace trace;
  private final Set<Integer> sources = new TreeSet<>();
  private final Departure departure;
  private Optional<Site> downstream = Optional.empty();
  private int depth;
  private int stages;

  Subscription(Mode mode, Trace trace) {
    this.mode = mode;
    this.trace = trace;
    this.departure = new Departure(trace, mode == Mode.DETACHED);
  }

  /** Returns the subscription of a library that blocks until a chain is done. */
  public static Subscription awaited(Trace trace) {
    return new Subscription(Mode.AWAITED, trace);
  }

  /** Returns whether the subscriber waits for the outcome. */
  public boolean isAwaited() {
    return mode == Mode.AWAITED;
  }

  /** Runs the chain that {@code call} subscribes to, and returns the result of the call. */
  AbstractValue madeBy(Invocation call) {
    AbstractValue chain = call.receiver().orElseThrow();
    if (mode == Mode.AWAITED) {
      return to(chain, Execution.of(call));
    }
    surviving(
        Execution.of(call),
        at -> {
          AbstractValue item = to(chain, at);
          call.argument(0).ifPresent(callback -> run(callback, List.of(item), at));
          call.argument(1).ifPresent(callback -> onFailure(callback, call.site(), at));
          return item;
        });
    return AbstractValue.derivedFrom(sources);
  }

  /** Subscribes to {@code chain}, which may be unknown, and returns its item. */
  @CanIgnoreReturnValue
  public AbstractValue to(AbstractValue chain, Execution at) {
    if (!at.state().isReachable() || depth == Stage.DEEPEST || stages++ > MOST_STAGES) {
      return AbstractValue.opaque();
    }
    depth++;
    AbstractValue item =
        chain instanceof AbstractValue.Choice choice
            ? toOneOf(choice, at)
            : Stage.of(chain, at.state())
                .map(stage -> toStage(stage, at))
                .orElseGet(() -> toForeign(chain, at));
    depth--;
    sources.addAll(item.sources());
    return item;
  }

  private AbstractValue toOneOf(AbstractValue.Choice choice, Execution at) {
    List<State> ends = new ArrayList<>();
    List<AbstractValue> items = new ArrayList<>();
    for (AbstractValue alternative : choice.alternatives()) {
      State end = at.state().fork();
      items.add(to(alternative, new Execution(end, at.frame(), at.engine())));
      ends.add(end);
    }
    at.state().meet(ends);
    return AbstractValue.join(items);
  }

  /** A client of another library makes its request now. */
  private AbstractValue toForeign(AbstractValue chain, Execution at) {
    Optional<Site> request =
        at.state().object(chain, LibraryObject.class).flatMap(LibraryObject::creation);
    Frame frame = departure.current(at.frame());
    request.or(() -> downstream).ifPresent(site -> departure.toTask(site, at.frame()));
    return request
        .map(site ->
            new Invocation(
                site,
                Optional.of(AWAIT),
                Optional.of(chain),
                "indefinitely",
                List.of(),
                at.state(),
                frame,
                at.engine()))
        .flatMap(new CompositeSemantics(at.engine().semantics(LibrarySemantics.class))::call)
        .orElseGet(() ->
            new AbstractValue.Opaque(
                chain.typeIfOpaque().flatMap(JavaType::elementType), chain.sources()));
  }

  private AbstractValue toStage(Stage stage, Execution at) {
    downstream = Optional.of(stage.site());
    Optional<Invocation> deferred = stage.deferredCall(in(departure.current(at.frame()), at));
    if (deferred.isPresent()) {
      return afterSend(toDeferred(deferred.get()), stage.site(), at);
    } else if (stage.upstream().isEmpty()) {
      return AbstractValue.opaque();
    } else if (stage.handlesFailure(at.state())) {
      return toFailureStage(stage, stage.upstream().get(), at);
    } else if (stage.kind() == Kind.SUBSCRIBE_ELSEWHERE) {
      departure.toTask(stage.site(), at.frame());
    }
    AbstractValue item =
        stage.follows(at.state(), "onItemOrFailure") && stage.method().startsWith("transform")
            ? recovering(stage.upstream().get(), new Recovery(stage.site()), at)
            : to(stage.upstream().get(), at);
    if (stage.kind() == Kind.MOVE) {
      departure.toTask(stage.site(), at.frame());
    }
    return stage.follows(at.state(), "createFrom")
        ? created(stage, at)
        : transformed(item, stage, at);
  }

  private AbstractValue toDeferred(Invocation call) {
    return call.engine().semantics(LazyCalls.class).stream()
        .flatMap(library -> library.subscribed(call, this).stream())
        .findFirst()
        .orElseGet(call::derivedResult);
  }

  /** The chain goes on when the step that {@code result} comes from, such as a send, is done. */
  private AbstractValue afterSend(AbstractValue result, Site site, Execution at) {
    if (trace.has(step -> result.sources().contains(step.id()) && step.isSend())) {
      if (mode == Mode.AWAITED) {
        trace.add(Operation.Basic.WAIT, site, List.of(result), at.state(), at.frame());
      }
      departure.to(new Fork(site, Fork.Kind.CALLBACK, result.sources()), at.frame());
    }
    return result;
  }

  private AbstractValue created(Stage stage, Execution at) {
    List<AbstractValue> parts = new ArrayList<>();
    for (AbstractValue argument : stage.arguments()) {
      AbstractValue part = isCode(argument, at) ? run(argument, List.of(), at) : argument;
      parts.add(Stage.isChain(part, at.state()) ? to(part, at) : part);
    }
    if (stage.method().equals("item") && parts.size() == 1) {
      return parts.get(0);
    }
    AbstractValue item = AbstractValue.derivedFrom(Sources.ofAll(parts, at.state()));
    return afterSend(item, stage.site(), at);
  }

  private AbstractValue transformed(AbstractValue item, Stage stage, Execution at) {
    boolean conditional =
        stage.follows(at.state(), "ifNull", "ifNotNull", "ifEmpty", "ifTrue", "ifFalse");
    Frame frame = stage.repeatedBy(at.state()).map(at.frame()::inLoop).orElse(at.frame());
    Execution inside = in(conditional ? frame.under(stage.site()) : frame, at);
    List<AbstractValue> given =
        stage.follows(at.state(), "onItemOrFailure")
            ? List.of(item, AbstractValue.opaque())
            : List.of(item);
    Optional<State> skipped = conditional ? Optional.of(at.state().fork()) : Optional.empty();
    AbstractValue next = item;
    for (AbstractValue argument : stage.arguments()) {
      if (isCode(argument, at)) {
        AbstractValue result = run(argument, given, inside);
        next = isUni(result, at) ? to(result, inside) : result;
      } else {
        for (AbstractValue other : chainsIn(argument, at.state())) {
          next = to(other, inside).withSources(next.sources());
        }
      }
    }
    skipped.ifPresent(other -> at.state().meet(List.of(at.state().fork(), other)));
    if (KEEPING_ITEM.contains(stage.kind())) {
      return item;
    }
    return conditional ? AbstractValue.join(item, next) : next;
  }

  private static List<AbstractValue> chainsIn(AbstractValue argument, State state) {
    return Stream.concat(
            Stream.of(argument),
            state.objects(argument, Sequence.class).stream()
                .flatMap(all -> all.elements().stream()))
        .filter(each -> Stage.isChain(each, state))
        .toList();
  }

  private AbstractValue toFailureStage(Stage stage, AbstractValue upstream, Execution at) {
    AbstractValue item =
        stage.method().startsWith("recover")
            ? recovering(upstream, new Recovery(stage.site()), at)
            : to(upstream, at);
    stage.arguments().forEach(handler -> onFailure(handler, stage.site(), at));
    return item;
  }

  private AbstractValue recovering(AbstractValue upstream, Recovery recovery, Execution at) {
    return surviving(in(at.frame().inScope(recovery), at), inside -> to(upstream, inside));
  }

  private void onFailure(AbstractValue handler, Site site, Execution at) {
    Frame handling = at.frame().inScope(new Frame.ExceptionHandler(site));
    surviving(
        new Execution(at.state().fork(), handling, at.engine()),
        failed -> {
          AbstractValue result =
              isCode(handler, failed)
                  ? run(handler, List.of(AbstractValue.opaque()), failed)
                  : handler;
          return Stage.isChain(result, failed.state()) ? to(result, failed) : result;
        });
  }

  /** Runs {@code code} so that its exceptions end up in the chain and not at the caller. */
  @CanIgnoreReturnValue
  private static AbstractValue surviving(Execution at, Function<Execution, AbstractValue> code) {
    List<AbstractValue> result = new ArrayList<>();
    State before = at.state().fork();
    at.engine()
        .attempt(engine -> result.add(code.apply(new Execution(at.state(), at.frame(), engine))));
    if (!at.state().isReachable()) {
      at.state().become(before);
    }
    return result.get(0);
  }

  @CanIgnoreReturnValue
  private AbstractValue run(AbstractValue code, List<AbstractValue> arguments, Execution at) {
    return at.engine()
        .run(code, arguments, at.state(), departure.current(at.frame()), Timing.IN_PLACE);
  }

  private static Execution in(Frame frame, Execution at) {
    return new Execution(at.state(), frame, at.engine());
  }

  private static boolean isCode(AbstractValue value, Execution at) {
    return at.state().object(value, Closure.class).isPresent();
  }

  private static boolean isUni(AbstractValue value, Execution at) {
    return Stage.isChain(value, at.state())
        || value.typeIfOpaque().filter(type -> type.is(Stage.UNI)).isPresent();
  }
}
