package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Translates methods and lambdas into {@link Routine} objects, the procedures of the crash
 * checker's program. Each calling context gets its own, but equal routines that do nothing of
 * interest to the checker are shared.
 */
final class Routines {
  private final Session session;
  private final Map<Context, Routine> byContext = new HashMap<>();
  private final Map<Content, Routine> inactive = new HashMap<>();
  private final Map<MethodSymbol, Routine> running = new HashMap<>();

  /** Generated methods share a site, so {@code code} is the symbol where there is one. */
  private record Context(Object code, List<CallStep> path) {}

  private record Content(
      Site site, String name, List<String> parameters, Op body, List<AroundAdvice> advice) {}

  Routines(Session session) {
    this.session = session;
  }

  Routine of(Recording.Root code) {
    Frame frame = code.frame();
    if (code.method().isPresent()) {
      return method(code.method().get(), frame.path(), Optional.of(frame));
    }
    Scope scope = Scope.of(frame.type(), frame.path());
    code.captured().forEach(scope::declare);
    return closure(code.closure().orElseThrow(), scope.repeated(frame.path()));
  }

  /** Returns the routine of a method that is being lowered, for a recursive call. */
  Optional<Routine> running(MethodSymbol method) {
    return Optional.ofNullable(running.get(method));
  }

  private Routine method(MethodSymbol method, List<CallStep> path, Optional<Frame> frame) {
    Context context = new Context(method, path);
    Routine known = byContext.get(context);
    if (known != null) {
      return known;
    }
    Method declared = method.declaration();
    Scope scope = Scope.of(method.owner(), path);
    Routine routine =
        open(declared.nameSite(), declared.name(), declare(declared.parameters(), scope), scope);
    byContext.put(context, routine);
    Routine outer = running.put(method, routine);
    List<AroundAdvice> advice =
        frame
            .map(ranIn ->
                session.marks.around(
                    method, ranIn, recovery -> method(recovery, path, Optional.empty())))
            .orElseGet(List::of);
    Op body =
        session.checked.inMethod(
            method,
            advice,
            () -> declared.body().map(block -> body(block, scope)).orElse(Op.NOTHING));
    running.compute(method, (same, inner) -> outer);
    Routine shared = finish(routine, body, advice);
    byContext.put(context, shared);
    return shared;
  }

  /** Lowers a closure where it is written, under the closest path in which it ran. */
  Routine written(Expression closure, Scope around) {
    List<CallStep> path =
        session
            .recording
            .runOf(closure.site(), around.path())
            .map(run -> run.frame().path())
            .orElse(around.path());
    return closure(closure, around.repeated(path));
  }

  private Routine closure(Expression closure, Scope scope) {
    Context context = new Context(closure.site(), scope.path());
    Routine known = byContext.get(context);
    if (known != null) {
      return known;
    }
    Routine routine;
    if (closure instanceof Expression.Lambda lambda) {
      Routine opened = open(lambda.site(), "", declare(lambda.parameters(), scope), scope);
      byContext.put(context, opened);
      Op body =
          lambda.body() instanceof Statement.ExpressionStatement only
              ? session.expressions.lower(only.expression(), scope)
              : body(lambda.body(), scope);
      routine = finish(opened, body, List.of());
    } else {
      // Its parameters are not known yet; a reference that leads back to itself does nothing.
      byContext.put(context, open(closure.site(), "", List.of(), scope));
      routine = session.references.lower((Expression.MethodReference) closure, scope);
    }
    byContext.put(context, routine);
    return routine;
  }

  private Op body(Statement block, Scope scope) {
    Op body = session.statements.lower(block, scope);
    // The value of its last statement must not be taken for a result.
    return Branches.leaves(body) ? body : new Op.Block(List.of(body, Op.NOTHING));
  }

  static List<String> declare(List<Variable> parameters, Scope scope) {
    parameters.forEach(scope::declare);
    return parameters.stream().map(Variable::name).toList();
  }

  Routine open(Site site, String name, List<String> parameters, Scope scope) {
    session.types.put(scope.type().qualifiedName(), scope.type());
    return new Routine(site, scope.type().qualifiedName(), name, parameters, false);
  }

  /** Completes a routine, and returns it or an inactive one of another context that is the same. */
  Routine finish(Routine routine, Op body, List<AroundAdvice> advice) {
    session.summaries.define(routine, body, advice);
    return routine.isActive()
        ? routine
        : inactive.computeIfAbsent(
            new Content(routine.site(), routine.name(), routine.parameters(), body, advice),
            first -> routine);
  }
}
