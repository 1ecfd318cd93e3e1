package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.interpreter.ExceptionTypes.Match;
import dev.eoslint.analyzer.engine.query.ChangedVariables;
import dev.eoslint.analyzer.engine.query.OwnHelpers;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Interprets {@code try} statements: it routes the exceptions of the body to the matching {@code
 * catch} blocks, and closes resources and runs {@code finally} on every exit.
 */
final class TryStatements {

  private static final int KINDS_TOLD_APART = 2;

  private final Interpreter interpreter;
  private final Reporting reporting;
  private final CodeSkippedByCatch leftOut;
  private final Map<Site, Optional<Site>> singleCalls = new HashMap<>();

  TryStatements(Interpreter interpreter, List<LibrarySemantics> semantics) {
    this.interpreter = interpreter;
    this.reporting = new Reporting(semantics);
    this.leftOut = new CodeSkippedByCatch(reporting);
  }

  boolean execute(Statement.Try attempt, ExecutionContext at) {
    State entry = at.state().fork();
    Exits inner = Exits.caught();
    List<State> ends = new ArrayList<>();
    ExecutionContext body =
        at.with(at.frame().handling(handled(attempt.handlers(), at))).with(inner);
    Exits openings = Exits.caught();
    List<Expression> resources = new ArrayList<>();
    boolean opened = open(attempt, body.with(openings), resources);
    if (opened && interpreter.statements().execute(attempt.body(), body)) {
      ends.add(at.state().fork());
    }
    List<State> closing = resources.isEmpty() ? List.of() : ends.stream().map(State::fork).toList();
    close(attempt, resources, ends, inner, at);
    closing.forEach(state -> ImplicitExceptions.mayFailToClose(body.with(state)));
    openings.passTo(inner);
    CaughtLoadFailures.assumeSuccess(attempt, ends, inner, at);
    Exits handled = attempt.finallyBlock().isPresent() ? Exits.caught() : at.exits().nested();
    inner.passJumpsTo(handled);
    handle(attempt, inner.thrown(), entry, ends, at.with(handled));
    finish(attempt, ends, handled, at);
    return at.goOn(ends);
  }

  private static Set<String> handled(List<Statement.Catch> handlers, ExecutionContext at) {
    return handlers.stream()
        .flatMap(handler -> handler.types().stream())
        .map(type -> at.frame().type().resolve(type).name())
        .collect(Collectors.toSet());
  }

  /** Opens the resources; when one cannot be opened, those before it are closed. */
  private boolean open(Statement.Try attempt, ExecutionContext at, List<Expression> resources) {
    for (Statement resource : attempt.resources()) {
      Exits failed = Exits.caught();
      boolean opened = interpreter.statements().execute(resource, at.with(failed));
      List<Expression> before = List.copyOf(resources);
      failed.changeThrown(state -> closeAll(before, resource.site(), at.with(state)));
      failed.passTo(at.exits());
      if (!opened) {
        return false;
      }
      resources.addAll(0, closedBy(resource));
    }
    return true;
  }

  private static List<Expression> closedBy(Statement resource) {
    if (resource instanceof Statement.LocalVariables locals) {
      return locals.variables().stream()
          .<Expression>map(variable -> new Expression.Name(variable.site(), variable.name()))
          .toList();
    }
    return resource instanceof Statement.ExpressionStatement named
        ? List.of(named.expression())
        : List.of();
  }

  /** Closes the resources on every way out, the last one first. */
  private void close(
      Statement.Try attempt,
      List<Expression> resources,
      List<State> ends,
      Exits inner,
      ExecutionContext at) {
    if (resources.isEmpty()) {
      return;
    }
    Site end = attempt.body().site();
    ends.forEach(state -> closeAll(resources, end, at.with(state)));
    inner.changeJumps(state -> closeAll(resources, end, at.with(state)));
    inner.changeThrown(state -> closeAll(resources, end, at.with(state)));
  }

  private void closeAll(List<Expression> resources, Site site, ExecutionContext at) {
    for (Expression resource : resources) {
      AbstractValue value = interpreter.evaluate(resource, at);
      interpreter
          .recorder()
          .call(resource.site(), site, "close", at.frame(), () -> close(value, site, at));
    }
  }

  /** What a failing close throws does not keep others from being closed. */
  AbstractValue close(AbstractValue value, Site site, ExecutionContext at) {
    EvaluatedCall close = new EvaluatedCall("close", List.of(), site);
    return interpreter.dispatch().call(value, close, at.with(Exits.uncaught()));
  }

  /** Runs the handlers, once for each kind of exception that they can catch. */
  private void handle(
      Statement.Try attempt,
      Map<Thrown, State> thrown,
      State entry,
      List<State> ends,
      ExecutionContext at) {
    Map<Thrown, State> left = new LinkedHashMap<>(thrown);
    List<State> guessed =
        thrown.entrySet().stream()
            .filter(it -> it.getKey().isVague())
            .map(Map.Entry::getValue)
            .toList();
    for (Statement.Catch handler : attempt.handlers()) {
      Typestate.Handler described = describe(handler, attempt, at);
      Map<Thrown, List<State>> caught = new LinkedHashMap<>();
      matches(handler, left.keySet(), at)
          .forEach((exception, match) -> {
            State state = match == Match.CERTAIN ? left.remove(exception) : left.get(exception);
            caught.computeIfAbsent(exception.ofAnyLibrary(), kind -> new ArrayList<>()).add(state);
          });
      merged(caught, handler, at)
          .forEach((exception, states) -> {
            State start = State.join(states).orElseThrow();
            start.protocol().enterHandler(status -> status.whenCaught(described));
            enter(
                handler,
                caught.size() == 1 && isExpected(handler, at) ? guessed : List.of(),
                start,
                at);
            run(handler, exception, start, ends, at);
          });
      if (caught.isEmpty()) {
        // Its exception is not known to be thrown here; its code still belongs to the application.
        State.join(thrown.values())
            .or(() ->
                Optional.of(entry.fork())
                    .filter(state ->
                        handler.types().stream()
                            .anyMatch(type ->
                                ImplicitExceptions.reach(
                                    at.frame().type().resolve(type).name(), state))))
            .ifPresent(state -> {
              state.protocol().enterHandler(status -> status.whenPerhapsCaught(described));
              Witnesses.guessedFailure(state);
              enter(handler, List.of(), state, at);
              run(handler, Thrown.ANYTHING, state, ends, at);
            });
      }
    }
    left.forEach(at.exits()::throwsFrom);
  }

  private static void enter(
      Statement.Catch handler, List<State> throwers, State start, ExecutionContext at) {
    TypeSymbol type = at.frame().type();
    Witnesses.handler(() -> ChangedVariables.in(handler.body(), type), throwers, start);
  }

  /**
   * {@code catch (IOException e)} shows that the block can throw it. A catch-all, or a defensive
   * handler of {@code NullPointerException}, shows nothing.
   */
  private static boolean isExpected(Statement.Catch handler, ExecutionContext at) {
    return handled(List.of(handler), at).stream()
        .allMatch(type ->
            !type.startsWith("java.lang.") || type.equals("java.lang.NumberFormatException"));
  }

  /** The kind of an exception only decides what becomes of a client that is left unfinished. */
  private static Map<Thrown, List<State>> merged(
      Map<Thrown, List<State>> caught, Statement.Catch handler, ExecutionContext at) {
    List<State> states = caught.values().stream().flatMap(List::stream).toList();
    return caught.size() <= KINDS_TOLD_APART || states.stream().anyMatch(State::isUnfinished)
        ? caught
        : Map.of(new Thrown(commonType(handler, at), false), states);
  }

  private static String commonType(Statement.Catch handler, ExecutionContext at) {
    return handler.types().size() == 1
        ? at.frame().type().resolve(handler.types().get(0)).name()
        : Failure.ANYTHING;
  }

  private Typestate.Handler describe(
      Statement.Catch handler, Statement.Try attempt, ExecutionContext at) {
    return new Typestate.Handler(
        handler.site(),
        handler.types().stream().map(type -> at.frame().type().resolve(type).name()).toList(),
        reporting.isAllOf(handler.body().statements(), at.frame().type()),
        attempt.body().site(),
        at.state().protocol().hasClient()
            ? singleCalls.computeIfAbsent(
                attempt.site(), any -> singleCallOf(attempt.body(), at.frame().type()))
            : Optional.empty(),
        leftOut.by(handler, attempt, at),
        handled(attempt.handlers().subList(0, attempt.handlers().indexOf(handler)), at));
  }

  /** A call with arguments may run code that it is given. */
  private static Optional<Site> singleCallOf(Statement.Block block, TypeSymbol type) {
    OwnHelpers.Inlined inlined = OwnHelpers.inline(block, type);
    boolean straight =
        inlined.statements().stream()
            .allMatch(it ->
                it instanceof Statement.Block
                    || it instanceof Statement.ExpressionStatement
                    || it instanceof Statement.LocalVariables);
    return inlined.calls().stream()
        .filter(call -> straight && inlined.calls().size() == 1 && call.arguments().isEmpty())
        .map(Expression::site)
        .findFirst();
  }

  /**
   * Returns which of the exceptions {@code handler} can catch. Where calls of a library explain a
   * handler of its exceptions, calls of which nothing is known are not taken to throw them too.
   */
  private Map<Thrown, Match> matches(
      Statement.Catch handler, Set<Thrown> exceptions, ExecutionContext at) {
    Map<Thrown, Match> found = new LinkedHashMap<>();
    for (Thrown exception : exceptions) {
      Match match = match(handler, exception, at);
      if (match != Match.NONE) {
        found.put(exception, match);
      }
    }
    boolean explained =
        found.keySet().stream().anyMatch(exception -> isExplained(handler, exception, at));
    if (explained) {
      found
          .entrySet()
          .removeIf(match -> match.getKey().isGuess() && match.getValue() == Match.POSSIBLE);
    }
    return found;
  }

  private static boolean isExplained(
      Statement.Catch handler, Thrown exception, ExecutionContext at) {
    return handler.types().stream()
        .map(type -> at.frame().type().resolve(type).name())
        .anyMatch(exception::isOfLibraryOf);
  }

  private Match match(Statement.Catch handler, Thrown exception, ExecutionContext at) {
    Match best = Match.NONE;
    for (TypeName type : handler.types()) {
      Match match = interpreter.exceptionTypes().match(exception, at.frame().type().resolve(type));
      best = match.compareTo(best) < 0 ? match : best;
    }
    return best;
  }

  private void run(
      Statement.Catch handler,
      Thrown exception,
      State start,
      List<State> ends,
      ExecutionContext at) {
    JavaType type =
        handler.types().size() == 1
            ? at.frame().type().resolve(handler.types().get(0))
            : JavaType.library(Failure.ANYTHING);
    start.assign(
        handler.variable(),
        start.reference(interpreter.exceptionTypes().caught(exception, type, handler.site())));
    ExecutionContext inside =
        at.with(start).with(at.frame().inScope(new Frame.ExceptionHandler(handler.site())));
    if (interpreter.statements().execute(handler.body(), inside)) {
      ends.add(start);
    }
  }

  private void finish(Statement.Try attempt, List<State> ends, Exits handled, ExecutionContext at) {
    Optional<Statement.Block> last = attempt.finallyBlock();
    if (last.isEmpty()) {
      handled.passTo(at.exits());
      return;
    }
    List<State> finished = new ArrayList<>();
    for (State state : asOne(ends).map(List::of).orElse(ends)) {
      if (interpreter.statements().execute(last.get(), at.with(state))) {
        finished.add(state);
      }
    }
    ends.clear();
    ends.addAll(finished);
    handled.changeJumps(state -> interpreter.statements().execute(last.get(), at.with(state)));
    handled.passJumpsTo(at.exits());
    Optional<State> failed = asOne(handled.thrown().values());
    if (failed.isEmpty()) {
      handled.thrown().forEach((kind, state) -> rethrow(Set.of(kind), last.get(), at.with(state)));
    } else {
      rethrow(handled.thrown().keySet(), last.get(), at.with(failed.get()));
    }
  }

  private void rethrow(Set<Thrown> kinds, Statement.Block last, ExecutionContext at) {
    if (interpreter.statements().execute(last, at)) {
      kinds.forEach(kind -> at.exits().throwsFrom(kind, at.state()));
    }
  }

  /** Returns the join of many states, unless the typestates of their clients must stay separate. */
  private static Optional<State> asOne(Collection<State> states) {
    return states.size() <= KINDS_TOLD_APART || states.stream().anyMatch(State::isUnfinished)
        ? Optional.empty()
        : State.join(states);
  }
}
