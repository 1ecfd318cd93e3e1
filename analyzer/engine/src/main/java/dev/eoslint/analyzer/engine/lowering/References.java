package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Translates a method reference such as {@code this::handle} for the model checker, into a routine
 * that passes its parameters on to the named method, as the equivalent lambda would.
 */
record References(Session session) {
  /** No function of a library takes more. */
  private static final int MOST_PARAMETERS = 3;

  Routine lower(Expression.MethodReference reference, Scope scope) {
    Site site = reference.site();
    String name = reference.name();
    Optional<Visit> visit = session.recording.visit(site, name, scope.path());
    Optional<Method> target =
        visit.flatMap(each -> Calls.methods(each).findFirst()).map(MethodSymbol::declaration);
    Optional<JavaType> type = session.names.typeMeant(reference.scope(), scope);
    Optional<Integer> passed =
        session.recording.runOf(site, scope.path()).map(Recording.Root::parameters);
    if (type.isPresent() && name.equals("new")) {
      boolean ofProject = type.get().symbol().isPresent();
      List<String> parameters = parameters(ofProject ? passed.orElse(1) : MOST_PARAMETERS);
      Op body = session.constructors.of(type.get(), site, locals(parameters), scope);
      return routine(reference, parameters, body, scope);
    }
    boolean takesReceiver =
        type.isPresent()
            && !target.map(Method::isStatic).orElseGet(() -> Guess.STATIC_METHOD.matches(name));
    int first = takesReceiver ? 1 : 0;
    List<String> parameters =
        parameters(target.map(each -> first + each.parameters().size()).orElse(MOST_PARAMETERS));
    List<Op> values = locals(parameters);
    Op receiver =
        type.isEmpty()
            ? session.expressions.lower(reference.scope(), scope)
            : takesReceiver ? values.get(0) : null;
    String owner =
        Calls.typeOf(visit, type.or(() -> session.names.declaredType(reference.scope(), scope)));
    Op.Call written =
        OpTrees.call(site, owner, name, receiver, values.subList(first, values.size()));
    return routine(reference, parameters, session.calls.resolved(written, false, scope), scope);
  }

  private Routine routine(
      Expression.MethodReference reference, List<String> parameters, Op body, Scope scope) {
    boolean spreads = body instanceof Op.Call || body instanceof Op.Invoke;
    Routine routine =
        new Routine(reference.site(), scope.type().qualifiedName(), "", parameters, spreads);
    return session.routines.finish(routine, body, List.of());
  }

  /** Returns names that hide no variable of the source. */
  static List<String> parameters(int count) {
    return IntStream.range(0, count).mapToObj(index -> "#" + index).toList();
  }

  static List<Op> locals(List<String> names) {
    return names.stream().<Op>map(Op.Local::new).toList();
  }
}
