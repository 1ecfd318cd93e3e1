package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.PollLoops;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The hooks through which the interpreter logs calls, conditions and field reads into the current
 * {@link Recording}. Without a recording, they only run the code that they are given.
 */
public final class Recorder {
  private Supplier<? extends @Nullable Recording> target = () -> null;

  /** The innermost selector that is being evaluated. */
  private @Nullable Selector selecting;

  /** Makes it write to what {@code current} returns at the time of each write. */
  public void into(Supplier<Recording> current) {
    target = current;
  }

  /** Runs a test that the interpreter makes for itself, and that is no step of the program. */
  public boolean unrecorded(BooleanSupplier test) {
    Supplier<? extends @Nullable Recording> outer = target;
    target = () -> null;
    try {
      return test.getAsBoolean();
    } finally {
      target = outer;
    }
  }

  /** Evaluates a call. */
  public AbstractValue call(Site site, String name, Frame frame, Supplier<AbstractValue> call) {
    return call(site, site, name, frame, call);
  }

  /** Evaluates a call that shares its site with others, and is looked up by {@code key}. */
  public AbstractValue call(
      Site key, Site site, String name, Frame frame, Supplier<AbstractValue> call) {
    Recording log = target.get();
    if (log == null) {
      return call.get();
    }
    Visit visit =
        frame.isStartup()
            ? null
            : log.calls.at(key, name, frame.path(), () -> new Visit(site, name, frame, log.thread));
    return inside(log, visit, log.thread, call);
  }

  private static AbstractValue inside(
      Recording log,
      @Nullable Visit call,
      Recording.@Nullable Root thread,
      Supplier<AbstractValue> code) {
    Visit outerCall = log.call;
    Recording.Root outerThread = log.thread;
    log.call = call;
    log.thread = thread;
    log.depth++;
    try {
      return code.get();
    } finally {
      log.call = outerCall;
      log.thread = outerThread;
      log.depth--;
    }
  }

  /** Runs the body of a method in {@code frame}, for a caller in {@code from}. */
  public AbstractValue method(
      MethodSymbol method, Frame from, Frame frame, Supplier<AbstractValue> body) {
    Recording log = target.get();
    if (log == null) {
      return body.get();
    }
    Method declared = method.declaration();
    if (frame.isStartup() || (declared.isConstructor() && !PollLoops.isIn(method))) {
      return inside(log, null, log.thread, body);
    }
    Recording.Root code = codeOf(method, frame);
    Visit call = log.call;
    if (call == null || !isTarget(call, code)) {
      return started(log, code, from, body);
    }
    AbstractValue result = inside(log, null, threadOf(log, code), body);
    // Only now: a method that turns out too long is left by an exception, and counts as unseen.
    enter(call, code);
    return result;
  }

  /**
   * Notes that the current call, which would run in {@code frame}, does what the run in {@code
   * earlier} did. Returns false if that cannot be logged, as for a method that a library calls.
   */
  public boolean repeated(Frame frame, Frame earlier) {
    MethodSymbol method = frame.method().orElseThrow();
    Recording log = target.get();
    if (log == null
        || frame.isStartup()
        || method.declaration().isConstructor()
        || frame.path().equals(earlier.path())) {
      return true;
    }
    Visit call = log.call;
    if (call == null || !isTarget(call, codeOf(method, frame))) {
      return false;
    }
    enter(call, codeOf(method, earlier));
    return true;
  }

  private static void enter(Visit call, Recording.Root code) {
    if (call.entered.stream().noneMatch(known -> known.method().equals(code.method()))) {
      call.entered.add(code);
    }
  }

  private static Recording.Root codeOf(MethodSymbol method, Frame frame) {
    Method declared = method.declaration();
    return new Recording.Root(
        declared.nameSite(),
        declared.name(),
        declared.parameters().size(),
        frame,
        Optional.of(method),
        Optional.empty(),
        Set.of());
  }

  /** A fallback has the name of the method that it stands in for, and runs as a handler. */
  private static boolean isTarget(Visit call, Recording.Root code) {
    List<CallStep> path = code.frame().path();
    return (call.name().equals(code.name()) || call.name().startsWith(Expression.Call.COMPONENT))
        && !path.isEmpty()
        && path.get(path.size() - 1).site().equals(call.site())
        && !code.frame().scopes().contains(new Frame.ExceptionHandler(call.site()));
  }

  /** Runs a lambda or a method reference with so many arguments. */
  public AbstractValue closure(
      Closure closure, int arguments, Frame from, Supplier<AbstractValue> body) {
    Recording log = target.get();
    if (log == null) {
      return body.get();
    } else if (from.isStartup()) {
      return inside(log, null, log.thread, body);
    }
    Expression written = closure.code();
    Recording.Root code =
        new Recording.Root(
            written.site(),
            written instanceof Expression.MethodReference reference ? reference.name() : "",
            written instanceof Expression.Lambda lambda ? lambda.parameters().size() : arguments,
            from.within(closure.in(), closure.self()),
            Optional.empty(),
            Optional.of(written),
            closure.captured().keySet());
    log.closures.at(written.site(), "", from.path(), () -> code);
    return started(log, code, from, body);
  }

  private static AbstractValue started(
      Recording log, Recording.Root code, Frame from, Supplier<AbstractValue> body) {
    Visit call = log.call;
    if (call != null) {
      List<Frame.EnclosingScope> added = added(call.frame(), from);
      if (call.ran.stream().noneMatch(run -> run.code().repeats(code))) {
        boolean elsewhere = from.detachments() > call.frame().detachments();
        call.ran.add(new Visit.Run(code, added, elsewhere));
      }
      noteScopes(log, code, added(call.frame(), code.frame()));
    } else if (log.depth == 0) {
      if (log.roots.stream().noneMatch(code::repeats)) {
        log.roots.add(code);
      }
      noteScopes(log, code, code.frame().scopes());
    } else if (code.equals(threadOf(log, code))) {
      // Start-up code has no visits, but what it hands to a library, such as a topology, does.
      noteScopes(log, code, code.frame().scopes());
    }
    return inside(log, null, threadOf(log, code), body);
  }

  private static void noteScopes(
      Recording log, Recording.Root code, List<Frame.EnclosingScope> added) {
    if (!added.isEmpty()
        && log.scoped.stream()
            .noneMatch(known -> known.code().repeats(code) && known.added().equals(added))) {
      log.scoped.add(new Recording.Scoped(code, added));
    }
  }

  private static List<Frame.EnclosingScope> added(Frame outer, Frame inner) {
    return inner.scopes().stream().filter(scope -> !outer.scopes().contains(scope)).toList();
  }

  private static Recording.Root threadOf(Recording log, Recording.Root code) {
    Recording.Root current = log.thread;
    return current == null || code.frame().detachments() > current.frame().detachments()
        ? code
        : current;
  }

  public void constructs(Site call, MethodSymbol constructor) {
    Recording log = target.get();
    if (log != null) {
      log.constructors.put(call, constructor);
    }
  }

  /** Notes that the current call leads to a method that is running already. */
  public void calledAgain(MethodSymbol method, Site site) {
    Recording log = target.get();
    Visit call = current(site);
    if (log != null && call != null && !call.again.contains(method)) {
      call.again.add(method);
      Frame frame = call.frame();
      int below = frame.entered().size() - 1 - frame.entered().indexOf(method);
      log.recursive.add(frame.path().subList(0, Math.max(0, frame.path().size() - below)));
    }
  }

  /** Notes that the current call goes to a library, or to code that is not followed. */
  public void leaves(Site site, Optional<JavaType> type, boolean onObject) {
    Visit call = current(site);
    if (call != null) {
      call.onObject |= onObject;
      if (call.type.isEmpty() && type.isPresent()) {
        call.type = type.get().name();
      }
    }
  }

  private @Nullable Visit current(Site site) {
    Recording log = target.get();
    return log != null && log.isInProgress(site) ? log.call : null;
  }

  /** Evaluates a condition, or the selector of a switch. */
  public AbstractValue selector(Expression code, Frame frame, Supplier<AbstractValue> value) {
    Recording log = target.get();
    Selector outer = selecting;
    selecting =
        log == null || frame.isStartup()
            ? null
            : log.selectors.at(
                code.site(), "", frame.path(), () -> new Selector(code.site(), frame.type()));
    try {
      return value.get();
    } finally {
      selecting = outer;
    }
  }

  /** Notes the value of an expression, if it is part of a selector. */
  public void evaluated(Expression code, AbstractValue value, State state) {
    if (selecting != null && selecting.site.contains(code.site())) {
      selecting.saw(code.site(), value, state);
    }
  }

  /** Notes the outcomes that a condition can have on one path. */
  public void condition(Site site, Frame frame, boolean holds, boolean fails) {
    Recording log = target.get();
    if (log != null && !frame.isStartup()) {
      Recording.Outcomes seen = log.conditions.at(site, "", frame.path(), Recording.Outcomes::new);
      seen.held |= holds;
      seen.failed |= fails;
    }
  }

  /**
   * Notes what a name that is no local variable gave; {@code owner} is what it is selected from.
   */
  public void read(
      Site site,
      String name,
      @Nullable AbstractValue owner,
      AbstractValue value,
      State state,
      Frame frame) {
    Recording log = target.get();
    if (log != null && !frame.isStartup()) {
      Optional<String> text =
          state.object(value, Instance.class).flatMap(Instance::constant).orElse(value).text();
      log.reads
          .at(site, name, frame.path(), () -> new Read(fieldOf(owner, name, state), text))
          .saw(text);
    }
  }

  private static Optional<FieldSymbol> fieldOf(
      @Nullable AbstractValue owner, String name, State state) {
    return owner == null
        ? Optional.empty()
        : state.projectTypeOf(owner).flatMap(type -> type.field(name));
  }
}
