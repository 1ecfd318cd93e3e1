package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Static helpers that inspect the syntax tree around a call site: the enclosing method, expressions
 * and {@code catch} blocks, and whether the call's result is dropped or awaited.
 */
public final class Syntax {

  private static final Set<String> CHAINS = Set.of("Mono", "Flux", "Uni", "Multi");

  private Syntax() {}

  /** The calls of a chain all start at its first receiver. */
  public static boolean startTogether(Site one, Site other) {
    return one.startLine() == other.startLine()
        && one.startColumn() == other.startColumn()
        && one.file().equals(other.file());
  }

  /** Returns the innermost running method that holds {@code site}. */
  public static Optional<MethodSymbol> methodAround(Site site, Frame frame) {
    for (int index = frame.entered().size() - 1; index >= 0; index--) {
      MethodSymbol method = frame.entered().get(index);
      if (method.declaration().site().contains(site)) {
        return Optional.of(method);
      }
    }
    return Optional.empty();
  }

  /** Returns the expressions that hold {@code site}, outermost first. */
  public static List<Expression> expressionsAround(Site site, Frame frame) {
    return methodAround(site, frame).or(() -> declaredAround(site, frame.type())).stream()
        .flatMap(method -> method.declaration().body().stream())
        .flatMap(body -> TreeWalk.findNear(site, Expression.class, body))
        .filter(expression -> expression.site().contains(site))
        .toList();
  }

  /** Returns whether the chain of calls that starts with {@code call} waits for its result. */
  public static boolean isAwaited(Site call, Frame frame) {
    return expressionsAround(call, frame).stream()
        .anyMatch(outer ->
            outer instanceof Expression.Call wait
                && !wait.site().equals(call)
                && startTogether(wait.site(), call)
                && (LibraryMethod.JOINS.has(wait.name())
                    || LibraryMethod.AWAITS_TASKS.has(wait.name())
                    || ReactiveOperator.of(wait.name()).blocks()));
  }

  /**
   * Returns whether a call is shown to be reactive: by the operators that are applied to its
   * result, or by the type of the variable that gets it or of the method that returns it.
   */
  public static boolean givesChain(Site call, Frame frame) {
    List<Expression.Call> links =
        expressionsAround(call, frame).stream()
            .filter(Expression.Call.class::isInstance)
            .map(Expression.Call.class::cast)
            .filter(it -> startTogether(it.site(), call) && !it.site().equals(call))
            .toList();
    if (links.isEmpty()) {
      return declaredTypesOf(call, frame).anyMatch(type -> CHAINS.contains(type.simpleName()));
    }
    ReactiveOperator next = ReactiveOperator.of(links.get(links.size() - 1).name());
    return next.is(ReactiveOperator.Trait.TELLING)
        || next.recovers()
        || (next.kind() != ReactiveOperator.Kind.UNKNOWN
            && links.stream().anyMatch(link -> link.name().equals("subscribe")));
  }

  private static Stream<TypeName> declaredTypesOf(Site value, Frame frame) {
    Predicate<Optional<Expression>> isValue =
        code -> code.filter(it -> it.site().equals(value)).isPresent();
    return Stream.concat(
        methodAround(value, frame).stream()
            .flatMap(method -> method.find(Variable.class))
            .filter(it -> isValue.test(it.initialiser()))
            .map(Variable::type),
        methodAround(value, frame).map(MethodSymbol::declaration).stream()
            .filter(method ->
                expressionsAround(value, frame).size() == 1
                    && TreeWalk.find(Statement.Return.class, method)
                        .anyMatch(exit -> isValue.test(exit.value())))
            .map(Method::returnType));
  }

  /** Returns the method of {@code type} that holds {@code site}, whether or not it is running. */
  public static Optional<MethodSymbol> declaredAround(Site site, TypeSymbol type) {
    return type.declaredMethods(method -> method.site().contains(site)).findFirst();
  }

  public static List<Expression> partsOf(Expression code) {
    List<Expression> found = new ArrayList<>();
    new TreeWalk(found::add).visit(code);
    return found;
  }

  /** Returns an expression of a running method together with its class. */
  public static TypedExpression typed(Expression code, Frame frame) {
    return new TypedExpression(
        code, methodAround(code.site(), frame).map(MethodSymbol::owner).orElse(frame.type()));
  }

  /** Returns the first value of the local variable that an expression of a running method names. */
  public static Optional<Expression> initialiserOf(Expression name, Frame frame) {
    return typed(name, frame).local().flatMap(local -> local.declaration().initialiser());
  }

  /** Returns whether nothing uses the result of a call, other than to wait for it. */
  public static boolean isDropped(Site call, Frame frame) {
    List<Expression> around = expressionsAround(call, frame);
    Site chain =
        around.stream()
            .filter(it ->
                startTogether(it.site(), call)
                    && it instanceof Expression.Call last
                    && (last.name().equals("subscribe") || isAwaited(call, frame)))
            .map(Expression::site)
            .findFirst()
            .orElse(call);
    Optional<Expression> function =
        around.stream()
            .filter(it ->
                it instanceof Expression.Lambda lambda
                    ? isOnly(chain, lambda.body())
                    : it instanceof Expression.MethodReference && it.site().equals(call))
            .findFirst();
    if (function.isPresent()) {
      return around.stream()
          .anyMatch(it ->
              it instanceof Expression.Call taker
                  && runsForEffect(taker.name())
                  && taker.arguments().contains(function.get()));
    }
    return methodAround(call, frame)
        .or(() -> declaredAround(call, frame.type()))
        .flatMap(method -> method.declaration().body())
        .stream()
        .flatMap(body -> TreeWalk.findNear(call, Statement.class, body))
        .anyMatch(statement -> isOnly(chain, statement));
  }

  private static boolean isOnly(Site expression, Statement statement) {
    return statement instanceof Statement.ExpressionStatement alone
        && alone.expression().site().equals(expression);
  }

  /** Returns the arguments of the call at {@code site}. */
  public static Stream<Expression> argumentsAt(Site site, Frame frame) {
    return expressionsAround(site, frame).stream()
        .filter(each -> each.site().equals(site))
        .flatMap(each -> each.arguments().stream());
  }

  /** Returns what the call at {@code site} is made on. */
  public static Optional<Expression> receiverAt(Site site, Frame frame) {
    return expressionsAround(site, frame).stream()
        .filter(each -> each.site().equals(site))
        .flatMap(each ->
            each instanceof Expression.ArrayAccess element
                ? Stream.of(element.array())
                : typed(each, frame).receiver().map(TypedExpression::expression).stream())
        .findFirst();
  }

  public static boolean runsForEffect(String method) {
    return LibraryMethod.FOR_EACH.has(method)
        || LibraryMethod.STARTS_TASK.has(method)
        || Set.of("ifPresent", "ifPresentOrElse", "peek", "submit").contains(method);
  }

  /**
   * Returns the {@code catch} blocks of each {@code try} in {@code method} that holds {@code site}.
   */
  public static Stream<Statement.Catch> handlersAround(Site site, MethodSymbol method) {
    return method
        .find(Statement.Try.class)
        .filter(attempt -> attempt.site().contains(site))
        .flatMap(attempt -> attempt.handlers().stream());
  }

  /** Returns the block that a {@code try} or {@code synchronized} statement always enters. */
  public static Optional<Statement> enteredBy(Statement code) {
    if (code instanceof Statement.Try attempt) {
      return Optional.of(attempt.body());
    }
    return code instanceof Statement.Synchronized guarded
        ? Optional.of(guarded.body())
        : Optional.empty();
  }

  /** Returns whether {@code code} can only end with an exception. */
  public static boolean alwaysThrows(Statement code) {
    return endsInThrow(code)
        && TreeWalk.find(Statement.class, code)
            .noneMatch(step -> step instanceof Statement.Return || leavesLoopAround(code, step));
  }

  private static boolean leavesLoopAround(Statement code, Statement step) {
    return (step instanceof Statement.Break || step instanceof Statement.Continue)
        && TreeWalk.find(Statement.class, code)
            .noneMatch(own -> own.site().contains(step.site()) && own instanceof Statement.Loop);
  }

  private static boolean endsInThrow(Statement code) {
    if (code instanceof Statement.Block block) {
      return block.statements().stream().anyMatch(Syntax::endsInThrow);
    } else if (code instanceof Statement.If choice) {
      return endsInThrow(choice.whenTrue())
          && choice.whenFalse().filter(Syntax::endsInThrow).isPresent();
    }
    return code instanceof Statement.Throw;
  }

  /** Returns the try blocks whose catch clauses hold {@code site}, outermost first. */
  public static Stream<Site> failedBefore(Site site, MethodSymbol method) {
    return method
        .find(Statement.Try.class)
        .filter(attempt ->
            attempt.handlers().stream()
                .anyMatch(handler ->
                    handler.site().contains(site) || handler.body().site().contains(site)))
        .map(attempt -> attempt.body().site());
  }

  /** Returns the test of whether a place is in a lambda or an anonymous class of some code. */
  public static Predicate<Site> inFunctionOf(Statement code) {
    List<Site> bodies =
        TreeWalk.find(Expression.class, code)
            .flatMap(Regions::bodiesOf)
            .map(Statement::site)
            .toList();
    return place -> bodies.stream().anyMatch(body -> body.contains(place));
  }

  /** Returns whether some code has a {@code break} or a {@code return}. */
  public static boolean mayEndEarly(Statement loop) {
    return TreeWalk.find(Statement.class, loop)
        .anyMatch(each -> each instanceof Statement.Break || each instanceof Statement.Return);
  }

  /** Returns the names of the types that a method catches, qualified where they are resolved. */
  public static Stream<String> caughtTypes(MethodSymbol method) {
    return method
        .find(Statement.Try.class)
        .flatMap(attempt -> attempt.handlers().stream())
        .flatMap(handler -> handler.types().stream())
        .map(type -> method.owner().resolve(type).name());
  }
}
