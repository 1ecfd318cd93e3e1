package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Evaluates Java expressions to abstract values. It handles literals, operators, casts and arrays,
 * and delegates names, calls, assignments and lambdas to their own classes.
 */
record Expressions(Interpreter interpreter) {

  AbstractValue evaluate(Expression expression, ExecutionContext at) {
    if (!interpreter.takeStep(at)) {
      return AbstractValue.opaque();
    }
    if (expression instanceof Expression.Literal literal) {
      return literal(literal);
    } else if (expression instanceof Expression.Name name) {
      return interpreter.names().name(name, at);
    } else if (expression instanceof Expression.Select select) {
      return interpreter.names().select(select, at);
    } else if (expression instanceof Expression.Call call) {
      return interpreter.calls().call(call, at);
    } else if (expression instanceof Expression.Creation creation) {
      return new Creations(interpreter).evaluate(creation, at);
    } else if (expression.isFunction()) {
      return interpreter.closures().create(expression, at);
    } else if (expression instanceof Expression.Assignment assignment) {
      return interpreter.assignments().assign(assignment, at);
    } else if (expression instanceof Expression.Binary binary) {
      return interpreter.flowTracking().computed(binary.operator(), binary(binary, at), at.state());
    } else if (expression instanceof Expression.Conditional conditional) {
      return conditional(conditional, at);
    }
    return evaluateRest(expression, at);
  }

  private static AbstractValue literal(Expression.Literal literal) {
    ScalarType type =
        switch (literal.kind()) {
          case STRING -> ScalarType.TEXT;
          case CHARACTER -> ScalarType.CHAR;
          case INT -> ScalarType.INT;
          case LONG -> ScalarType.LONG;
          case FLOATING -> ScalarType.FLOATING;
          case BOOLEAN, NULL -> ScalarType.UNSTATED;
        };
    return literal.kind() == Expression.LiteralKind.NULL
        ? new AbstractValue.Null()
        : new AbstractValue.Scalar(Value.known(literal.text(), literal.site()), Set.of(), type);
  }

  private AbstractValue evaluateRest(Expression expression, ExecutionContext at) {
    if (expression instanceof Expression.Unary unary) {
      return unary(unary, at);
    } else if (expression instanceof Expression.Switch choice) {
      return interpreter.switches().evaluate(choice, at).orElseGet(() -> unreachable(at));
    } else if (expression instanceof Expression.Cast cast) {
      AbstractValue operand = interpreter.evaluate(cast.operand(), at);
      ImplicitExceptions.mayThrow("ClassCastException", at);
      return narrowed(operand, cast.type(), at);
    } else if (expression instanceof Expression.InstanceOf test) {
      return instanceOf(test, at);
    } else if (expression instanceof Expression.ArrayCreation array) {
      array.dimensions().forEach(size -> interpreter.evaluate(size, at));
      List<AbstractValue> elements = interpreter.evaluateAll(array.elements(), at);
      return at.state()
          .reference(
              elements.isEmpty()
                  ? new Sequence(elements, false, Optional.empty())
                  : Sequence.array(elements));
    } else if (expression instanceof Expression.ArrayAccess access) {
      AbstractValue array = interpreter.evaluate(access.array(), at);
      AbstractValue index = interpreter.evaluate(access.index(), at);
      ImplicitExceptions.mayThrow("ArrayIndexOutOfBoundsException", at);
      return Sequences.at(array, index, at.state())
          .orElseGet(() -> Sequences.slot(array, at.state()));
    } else if (expression instanceof Expression.ClassLiteral literal) {
      return AbstractValue.known(
          at.frame().type().resolve(literal.type()).name()
              + "[]".repeat(literal.type().arrayDepth()),
          literal.site());
    } else if (expression instanceof Expression.This self) {
      return interpreter.names().self(self, at);
    } else if (expression instanceof Expression.Super) {
      return at.frame().self();
    }
    return AbstractValue.opaque();
  }

  private static AbstractValue unreachable(ExecutionContext at) {
    at.state().markUnreachable();
    return AbstractValue.opaque();
  }

  private AbstractValue binary(Expression.Binary binary, ExecutionContext at) {
    if (binary.isLogical()) {
      return shortCircuit(binary, at);
    } else if (binary.operator().equals("+")) {
      return sum(binary, at);
    }
    AbstractValue left = interpreter.evaluate(binary.left(), at);
    AbstractValue right = interpreter.evaluate(binary.right(), at);
    if (binary.operator().equals("/") || binary.operator().equals("%")) {
      ImplicitExceptions.mayThrow("ArithmeticException", at);
    } else if (left instanceof AbstractValue.Null
        && right instanceof AbstractValue.Null
        && (mayBeOptional(binary.left(), at) || mayBeOptional(binary.right(), at))) {
      return AbstractValue.opaque();
    } else if (binary.right().isNull()
        && interpreter.laterChanges().isSetLazily(binary.left(), left, at)) {
      return AbstractValue.known(Boolean.toString(binary.operator().equals("!=")), binary.site());
    }
    return interpreter
        .flowTracking()
        .compared(binary.operator(), left, right, at.state())
        .orElseGet(() -> Operators.binary(binary, left, right, at));
  }

  /** An empty {@code Optional} is kept as {@code null}, which it does not equal. */
  private boolean mayBeOptional(Expression operand, ExecutionContext at) {
    return interpreter
        .declaredType(operand, at)
        .filter(type -> type.is("java.util.Optional"))
        .isPresent();
  }

  /** Long chains of concatenation nest to the left; they are walked, not recursed into. */
  private AbstractValue sum(Expression.Binary binary, ExecutionContext at) {
    List<Expression> operands = new ArrayList<>();
    Expression rest = binary;
    while (rest instanceof Expression.Binary inner && inner.operator().equals("+")) {
      operands.add(inner.right());
      rest = inner.left();
    }
    operands.add(rest);
    Collections.reverse(operands);
    return Operators.sum(
        interpreter.evaluateAll(operands, at).stream()
            .map(operand -> Constants.printed(operand, at.state()))
            .toList(),
        binary.site());
  }

  /**
   * Flags follow the result, so {@code boolean stop = a && !b();} tells as much as an {@code if}.
   */
  private AbstractValue shortCircuit(Expression.Binary binary, ExecutionContext at) {
    AbstractValue value = chooseSide(binary, at);
    CallResults.handOverChosen(at.state());
    return value;
  }

  private AbstractValue chooseSide(Expression.Binary binary, ExecutionContext at) {
    boolean decisive = binary.operator().equals("||");
    AbstractValue left = interpreter.evaluateSelector(binary.left(), at);
    if (left.isKnown(decisive)) {
      CallResults.bindChosen(binary.left(), left, at);
      return left;
    } else if (left.isKnown(!decisive)) {
      QueryDecisions.note(binary.left().site(), left, !decisive, at.state());
      return choose(binary.right(), at);
    }
    Optional<Boolean> assumed = Conditions.known(binary.left(), at);
    State skipped = Witnesses.forkUndecided(at.state());
    if (assumed.isEmpty()) {
      Conditions.assume(binary.left(), decisive, at.with(skipped));
      Conditions.assume(binary.left(), !decisive, at);
    }
    CallResults.chooseConstant(decisive, binary.site(), skipped);
    QueryDecisions.note(binary.left().site(), left, !decisive, at.state());
    AbstractValue right = choose(binary.right(), at);
    at.goOn(List.of(at.state().fork(), skipped));
    return right.isKnown(decisive) ? right : Operators.logical(left, right);
  }

  private AbstractValue conditional(Expression.Conditional conditional, ExecutionContext at) {
    Branching.Ways ways =
        interpreter.branching().split(conditional.condition(), at.with(at.state().fork()));
    List<State> ends = new ArrayList<>();
    List<AbstractValue> values = new ArrayList<>();
    for (boolean taken : List.of(true, false)) {
      Optional<State> way = State.join(taken ? ways.whenTrue() : ways.whenFalse());
      if (way.isPresent()) {
        if (ways.isOpen()) {
          QueryDecisions.note(conditional.condition().site(), ways.value(), taken, way.get());
        }
        Expression chosen = taken ? conditional.whenTrue() : conditional.whenFalse();
        values.add(choose(chosen, at.with(way.get())));
        ends.add(way.get());
      }
    }
    if (!at.goOn(ends)) {
      return unreachable(at);
    }
    CallResults.handOverChosen(at.state());
    AbstractValue value = AbstractValue.join(values);
    return ways.isOpen()
        ? value.withSources(QueryDecisions.questions(ways.value(), at.state()))
        : value;
  }

  private AbstractValue choose(Expression chosen, ExecutionContext at) {
    AbstractValue value = interpreter.evaluate(chosen, at);
    CallResults.bindChosen(chosen, value, at);
    return value;
  }

  private AbstractValue unary(Expression.Unary unary, ExecutionContext at) {
    if (unary.assigns()) {
      return interpreter.assignments().step(unary, at);
    }
    AbstractValue operand = interpreter.evaluate(unary.operand(), at);
    return switch (unary.operator()) {
      case "!" -> Operators.not(operand, unary.site());
      case "-" -> Operators.negative(operand);
      default -> AbstractValue.derivedFrom(operand.sources());
    };
  }

  /**
   * Returns {@code value} where a cast or a pattern has shown it to be of the type {@code written}.
   */
  private AbstractValue narrowed(AbstractValue value, TypeName written, ExecutionContext at) {
    return interpreter.typed(
        at.frame()
            .type()
            .resolve(written)
            .symbol()
            .map(type -> TypeTests.narrowed(value, type, at.state()))
            .orElse(value),
        written,
        at);
  }

  private AbstractValue instanceOf(Expression.InstanceOf test, ExecutionContext at) {
    AbstractValue operand = interpreter.evaluate(test.operand(), at);
    test.binding()
        .ifPresent(binding ->
            at.state()
                .assign(
                    binding.name(),
                    narrowed(
                        operand instanceof AbstractValue.Opaque
                            ? AbstractValue.derivedFrom(operand.sources())
                            : operand,
                        binding.type(),
                        at)));
    JavaType tested = at.frame().type().resolve(test.type());
    return tested
        .symbol()
        .flatMap(type -> TypeTests.isInstance(operand, type, at.state()))
        .<AbstractValue>map(is -> AbstractValue.known(is.toString(), test.site()))
        .orElseGet(() -> interpreter.exceptionTypes().test(operand, tested, test.site(), at));
  }
}
