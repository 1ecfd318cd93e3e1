package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.witness.Condition;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Computes the backward slice of a condition: the variables that it reads, through locals,
 * arguments and the methods of its class. The condition is <em>external</em> if it depends only on
 * outside data, such as a record's content, so that a proof may assume either outcome. It is not if
 * the slice holds something that the program changes or computes, such as a flag, a counter, a
 * buffer or a caught exception.
 */
public final class ConditionInputs {
  /** What is taken out of a queue is data, although the queue changes. */
  private static final Set<String> TAKING = Set.of("poll", "take");

  private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%", "&", ">>", ">>>");

  /** The static methods of these classes return only some of the values of their type. */
  private static final Set<String> COMPUTING = Set.of("String", "Math", "UUID");

  private final Frame frame;

  private final Set<String> variables = new TreeSet<>();
  private final Set<Site> followed = new HashSet<>();
  private boolean external = true;

  private ConditionInputs(Frame frame) {
    this.frame = frame;
  }

  /** Returns the condition that {@code test} is where {@code frame} evaluates it. */
  public static Condition of(Expression test, Frame frame) {
    return of(test, frame, frame.type());
  }

  /** Returns the condition that {@code test} is in {@code type}, whose code leads to the frame. */
  public static Condition of(Expression test, Frame frame, TypeSymbol type) {
    return new Condition(test.site(), () -> new ConditionInputs(frame).read(test, type));
  }

  private Condition.Inputs read(Expression test, TypeSymbol type) {
    visit(test, type);
    return new Condition.Inputs(variables, external);
  }

  private void visit(Expression code, TypeSymbol in) {
    if (code.variableName().isPresent()) {
      TypedExpression name = new TypedExpression(code, in);
      name.local().flatMap(any -> code.variableName()).ifPresent(variables::add);
      name.local().ifPresentOrElse(this::visitLocal, () -> visitName(name));
    } else if (code instanceof Expression.Call call && TAKING.contains(call.name())) {
      call.scope().flatMap(Expression::variableName).ifPresent(variables::add);
    } else if (code instanceof Expression.Call
        && Indirections.originOf(code, in, frame) instanceof Expression.Call origin
        && TAKING.contains(origin.name())) {
      visit(origin, in);
    } else if (code instanceof Expression.Call call && CallStack.isOnSelf(call)) {
      OwnHelpers.resultPassedThrough(call, in)
          .ifPresentOrElse(result -> visit(result, in), () -> visitOwnCall(call, in));
    } else if (TreeParts.of(code).isEmpty()) {
      external &= code instanceof Expression.Literal || code instanceof Expression.ClassLiteral;
    } else {
      if (code instanceof Expression.Call call) {
        external &= call.scope().filter(ConditionInputs::isComputed).isEmpty();
      }
      TreeParts.of(code).forEach(part -> visit(part, in));
    }
  }

  private void visitOwnCall(Expression.Call call, TypeSymbol in) {
    call.arguments().forEach(argument -> visit(argument, in));
    visitMethods(new TypedExpression(call, in).callees().found());
  }

  /** Visits the value that a variable of the slice gets. */
  private void visitValue(Expression value, TypeSymbol in) {
    external &= !isComputed(value instanceof Expression.Assignment set ? set.value() : value);
    visit(value, in);
  }

  /** A test of such a value may have only one outcome: {@code "order-" + id} is never empty. */
  private static boolean isComputed(Expression value) {
    if (value instanceof Expression.Call call) {
      return call.name().equals("toString")
          || call.scope().flatMap(Expression::lastName).filter(COMPUTING::contains).isPresent();
    }
    return value instanceof Expression.Binary binary && ARITHMETIC.contains(binary.operator());
  }

  /**
   * Notes a field or a class. A constant is left out, since two conditions that read it have
   * nothing in common.
   */
  private void visitName(TypedExpression name) {
    boolean changes = SharedState.isIn(name) || SharedState.mayBeIn(name);
    if (changes || name.field().filter(it -> it.declaration().isStatic()).isEmpty()) {
      name.expression().variableName().ifPresent(variables::add);
    }
    external &= !changes;
  }

  private void visitLocal(LocalSymbol symbol) {
    Variable local = symbol.declaration();
    TypeSymbol in = symbol.owner();

    external &= !isCode(symbol.type());
    Optional<MethodSymbol> method = Syntax.declaredAround(local.site(), in);
    if (method.isEmpty()) {
      external = false;
    } else if (followed.add(local.site())) {
      List<TypedExpression> assignments = symbol.assignments().found();
      boolean bound = symbol.index() >= 0 || local.initialiser().isPresent();
      external &=
          assignments.size() <= (bound ? 0 : 1)
              && !isCaught(local, method.get())
              && !isFilled(local, method.get());
      assignments.forEach(assignment -> visitValue(assignment.expression(), in));
      local.initialiser().ifPresent(value -> visitValue(value, in));
      // The parameters of an entry point come from outside.
      new ArgumentOrigins(frame)
          .argumentsFor(symbol)
          .forEach(it -> visitValue(it.expression(), it.in()));
    }
  }

  /** A function or strategy that is passed in can answer with its owner's state. */
  private static boolean isCode(JavaType type) {
    return type.name().startsWith("java.util.function.")
        || type.name().startsWith("java.util.concurrent.")
        || type.symbol().filter(TypeSymbol::isInterface).isPresent();
  }

  private static boolean isFilled(Variable local, MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .filter(call -> LibraryMethod.CHANGES.has(call.name()))
        .anyMatch(
            call -> call.scope().filter(scope -> method.part(scope).names(local)).isPresent());
  }

  private static boolean isCaught(Variable local, MethodSymbol method) {
    return Syntax.handlersAround(local.site(), method)
        .anyMatch(it -> it.site().equals(local.site()));
  }

  /** An abstract or inherited method can read anything. */
  private void visitMethods(List<MethodSymbol> methods) {
    external &= !methods.isEmpty();
    for (MethodSymbol method : methods) {
      external &= method.declaration().body().isPresent();
      if (followed.add(method.declaration().site())) {
        external &=
            method
                .find(Statement.Return.class)
                .flatMap(exit -> exit.value().stream())
                .noneMatch(ConditionInputs::isComputed);
        method
            .find(Expression.class)
            .filter(code -> code.variableName().isPresent() || CallStack.isOnSelf(code))
            .forEach(code -> visit(code, method.owner()));
      }
    }
  }
}
