package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.exception.CheckedExceptions;
import dev.eoslint.analyzer.engine.exception.CheckedExceptions.Checked;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds a {@link Step.Throws} to each statement that can throw a checked exception inside a database
 * transaction. Such an exception commits a {@code @Transactional} method, whereas the failures of
 * its other steps roll it back.
 */
final class CheckedFailures {
  private final Session session;
  private boolean inTransaction;

  /** The method that is being lowered, if it is in a transaction and lets such an exception out. */
  private @Nullable MethodSymbol method;

  /** The methods whose statements have been given their failures. */
  private final Set<MethodSymbol> withFailures = new HashSet<>();

  CheckedFailures(Session session) {
    this.session = session;
  }

  /** Lowers the body of a method that runs under {@code advice}. */
  Op inMethod(MethodSymbol entered, List<AroundAdvice> advice, Supplier<Op> body) {
    boolean before = inTransaction;
    MethodSymbol caller = method;
    inTransaction |= advice.stream().anyMatch(CheckedFailures::isOfDatabase);
    method = inTransaction && CheckedExceptions.canLeave(entered) ? entered : null;
    if (method != null) {
      withFailures.add(method);
    }
    Op lowered = body.get();
    inTransaction = before;
    method = caller;
    return lowered;
  }

  private static boolean isOfDatabase(AroundAdvice advice) {
    return advice instanceof AroundAdvice.Transaction transaction
        && transaction.resource() == AroundAdvice.Resource.DATABASE;
  }

  /** Returns a lowered statement with its failures, without those of the statements in it. */
  List<Op> around(Statement statement, Op lowered, Scope scope) {
    MethodSymbol in = method;
    if (in == null || !in.declaration().site().contains(statement.site())) {
      return List.of(lowered);
    }
    List<Op> parts = new ArrayList<>(List.of(lowered));
    for (Expression code : ownExpressions(statement).toList()) {
      Optional<Step.Throws> failure = failureOf(code, in, scope);
      if (failure.isPresent()) {
        // A call cannot fail before the work among its operands is done.
        boolean afterWork =
            partsOf(code).anyMatch(part -> !part.equals(code) && works(part, scope));
        parts.add(
            afterWork ? parts.size() : 0,
            fail(code, failure.get(), new Op.Unknown("fails", List.of()), scope));
      }
    }
    if (statement instanceof Statement.If choice) {
      rejection(choice, in, scope).ifPresent(failure -> parts.add(0, failure));
    }
    return parts;
  }

  /**
   * Returns the failure of an {@code if} that throws. Its condition is an operand, since one that
   * the run decides, as on the result of the duplicate check, cannot go the other way.
   */
  private Optional<Op> rejection(Statement.If choice, MethodSymbol in, Scope scope) {
    Optional<Expression> thrown =
        Stream.concat(Stream.of(choice.whenTrue()), choice.whenFalse().stream())
            .flatMap(arm ->
                arm instanceof Statement.Block block ? block.statements().stream() : Stream.of(arm))
            .flatMap(each ->
                each instanceof Statement.Throw it ? Stream.of(it.exception()) : Stream.empty())
            .findFirst();
    Optional<Checked> exception = thrown.flatMap(code -> CheckedExceptions.of(code, in));
    if (exception.isEmpty()) {
      return Optional.empty();
    }
    Op condition =
        partsOf(choice.condition()).anyMatch(part -> hasSteps(part, scope))
            ? new Op.Unknown("fails", List.of())
            : session.expressions.lower(choice.condition(), scope);
    return Optional.of(
        fail(
            thrown.orElseThrow(),
            new Step.Throws(exception.get().lineage(), true),
            condition,
            scope));
  }

  private Optional<Step.Throws> failureOf(Expression code, MethodSymbol in, Scope scope) {
    // A method that was followed has failures of its own.
    if (!targetsOf(code, scope).isEmpty() || callsFollowedFunction(code, in, scope)) {
      return Optional.empty();
    }
    Optional<Checked> known = CheckedExceptions.of(code, in);
    if (known.isPresent() || !isUnseen(code, scope)) {
      return known.map(exception -> new Step.Throws(exception.lineage(), true));
    }
    return CheckedExceptions.declaredBy(in).stream()
        .findFirst()
        .map(declared ->
            new Step.Throws(declared.lineage(), isOnlySourceOf(declared, code, in, scope)));
  }

  /** Returns whether a call on a functional interface only runs code that was followed. */
  private boolean callsFollowedFunction(Expression code, MethodSymbol in, Scope scope) {
    List<Visit.Run> ran = visitOf(code, scope).map(Visit::ran).orElseGet(List::of);
    return !ran.isEmpty()
        && stepOf(code, scope).isEmpty()
        && in.part(code).callees().all(callee -> callee.declaration().body().isEmpty())
        && ran.stream()
            .map(Visit.Run::code)
            .allMatch(function -> isFollowedReference(function) || hasOwnFailures(function));
  }

  /**
   * Returns whether a function is a lambda whose checked exceptions are simulated in its own code.
   * Those of an expression body are not, unless they come from a method that was followed.
   */
  private boolean hasOwnFailures(Recording.Root function) {
    if (!(function.closure().orElse(null) instanceof Expression.Lambda lambda)) {
      return false;
    }
    return withFailures.stream()
        .filter(in -> in.declaration().site().contains(lambda.site()))
        .anyMatch(in -> {
          Scope scope = Scope.of(in.owner(), function.frame().path());
          return lambda.body() instanceof Statement.Block
              || ownExpressions(lambda.body())
                  .noneMatch(code -> targetsOf(code, scope).isEmpty() && mayFail(code, in, scope));
        });
  }

  private boolean isFollowedReference(Recording.Root function) {
    return session
        .recording
        .visit(function.site(), function.name(), function.frame().path())
        .filter(visit -> !visit.entered().isEmpty())
        .isPresent();
  }

  /** Returns whether no other call can explain why a method declares this specific exception. */
  private boolean isOnlySourceOf(Checked declared, Expression code, MethodSymbol in, Scope scope) {
    return !Failures.isAny(declared.name())
        && in.find(Expression.class)
            .filter(other -> !other.equals(code))
            .noneMatch(other -> mayFail(other, in, scope));
  }

  private boolean mayFail(Expression code, MethodSymbol in, Scope scope) {
    return isUnseen(code, scope) || CheckedExceptions.of(code, in).isPresent();
  }

  private boolean isUnseen(Expression code, Scope scope) {
    return stepOf(code, scope).filter(step -> step.action() instanceof Step.Unseen).isPresent();
  }

  private boolean works(Expression code, Scope scope) {
    return stepOf(code, scope).filter(Step::isWork).isPresent()
        || targetsOf(code, scope).stream().anyMatch(Routine::isActive);
  }

  private boolean hasSteps(Expression code, Scope scope) {
    return stepOf(code, scope).isPresent() || works(code, scope);
  }

  private Optional<Step> stepOf(Expression code, Scope scope) {
    return code instanceof Expression.Call
        ? session.marks.stepAt(code.site(), Calls.pathOf(visitOf(code, scope), scope))
        : Optional.empty();
  }

  private List<Routine> targetsOf(Expression code, Scope scope) {
    return visitOf(code, scope).map(session.calls::targets).orElseGet(List::of);
  }

  private Optional<Visit> visitOf(Expression code, Scope scope) {
    return code instanceof Expression.Call call
        ? session.recording.visit(call.site(), call.name(), scope.path())
        : Optional.empty();
  }

  /**
   * Returns what a statement evaluates itself. An exception that it only creates counts where it is
   * given to {@code orElseThrow}, and the statements of a lambda are lowered by themselves.
   */
  private static Stream<Expression> ownExpressions(Statement statement) {
    Stream<Expression> roots = Stream.empty();
    if (statement instanceof Statement.ExpressionStatement only) {
      roots = Stream.of(only.expression());
    } else if (statement instanceof Statement.LocalVariables locals) {
      roots = locals.variables().stream().flatMap(variable -> variable.initialiser().stream());
    } else if (statement instanceof Statement.Return result) {
      roots = result.value().stream();
    } else if (statement instanceof Statement.If choice) {
      roots = Stream.of(choice.condition());
    } else if (statement instanceof Statement.Loop loop) {
      roots = Stream.concat(loop.iterable().stream(), loop.condition().stream());
    }
    List<Expression> all = roots.flatMap(CheckedFailures::partsOf).toList();
    return all.stream().filter(code -> all.stream().noneMatch(outer -> defers(outer, code, all)));
  }

  private static boolean defers(Expression outer, Expression code, List<Expression> all) {
    boolean isFunction =
        outer instanceof Expression.Lambda || outer instanceof Expression.MethodReference;
    return isFunction
        && outer.site().contains(code.site())
        && all.stream()
            .noneMatch(each ->
                each instanceof Expression.Call call
                    && call.name().equals("orElseThrow")
                    && call.arguments().contains(outer));
  }

  private static Stream<Expression> partsOf(Expression code) {
    return TreeWalk.find(Expression.class, new Statement.ExpressionStatement(code.site(), code));
  }

  private static Op fail(Expression code, Step.Throws failure, Op condition, Scope scope) {
    String name = code instanceof Expression.Call call ? call.name() : "the work";
    Step step = new Step(code.site(), scope.path(), name, false, failure);
    return new Op.Call(
        code.site(), "", "", null, List.of(condition), step, List.of(), false, List.of());
  }
}
