package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Translates Java expressions into {@link Op} nodes, the model checker's intermediate
 * representation. Calls, names and object creation are delegated to their own classes.
 */
record Expressions(Session session) {
  private static final Op ONE = new Op.Constant(1L);

  List<Op> lowerAll(List<Expression> all, Scope scope) {
    return all.stream().map(each -> lower(each, scope)).toList();
  }

  /** Lowers an expression whose value is dropped. */
  Op forEffect(Expression expression, Scope scope) {
    if (expression instanceof Expression.Unary unary && unary.assigns()) {
      return step(unary, scope);
    } else if (expression instanceof Expression.Switch choice) {
      return session.switches.lower(choice, /* statement= */ true, scope);
    }
    Op lowered = lower(expression, scope);
    if (lowered instanceof Op.Call call && LibraryHints.onlyLogs(call)) {
      return OpTrees.block(OpTrees.of(call).stream().filter(this::hasEffect).toList());
    }
    // Code that does not ask whether a wait has timed out takes its limit to be long enough.
    return lowered instanceof Op.Call wait
            && wait.step() == null
            && LibraryMethod.TIMES_OUT.has(wait.method())
        ? OpTrees.call(wait.site(), wait.type(), wait.method(), wait.receiver(), List.of())
        : lowered;
  }

  private boolean hasEffect(Op operand) {
    Summaries.Summary summary = session.summaries.of(operand);
    return summary.steps > 0
        || summary.active
        || summary.mutates
        || summary.writesField
        || OpTrees.within(operand).stream()
            .anyMatch(op ->
                op instanceof Op.Assign
                    || (op instanceof Op.Call call && LibraryHints.mayAdvance(call)));
  }

  Op lower(Expression expression, Scope scope) {
    session.spend();
    if (expression instanceof Expression.Literal literal) {
      return literal(literal);
    } else if (expression instanceof Expression.Name name) {
      return session.names.name(name, scope);
    } else if (expression instanceof Expression.Select select) {
      return session.names.select(select, scope);
    } else if (expression instanceof Expression.Call call) {
      return session.calls.lower(call, scope);
    } else if (expression instanceof Expression.Creation creation) {
      return session.constructors.creation(creation, scope);
    } else if (expression.isFunction()) {
      return new Op.Function(session.routines.written(expression, scope));
    } else if (expression instanceof Expression.Assignment assignment) {
      String operator = assignment.operator();
      return store(
          assignment.site(),
          assignment.target(),
          operator.substring(0, operator.length() - 1),
          lower(assignment.value(), scope),
          scope);
    } else if (expression instanceof Expression.Binary binary) {
      return new Op.Operator(
          binary.site(),
          binary.operator(),
          lower(binary.left(), scope),
          lower(binary.right(), scope));
    } else if (expression instanceof Expression.Conditional conditional) {
      return session.branches.choice(
          conditional.condition().site(),
          session.branches.condition(conditional.condition(), scope),
          lower(conditional.whenTrue(), scope),
          lower(conditional.whenFalse(), scope),
          scope);
    }
    return lowerRest(expression, scope);
  }

  private Op lowerRest(Expression expression, Scope scope) {
    Site site = expression.site();
    if (expression instanceof Expression.Unary unary) {
      return unary(unary, scope);
    } else if (expression instanceof Expression.Switch choice) {
      return session.switches.lower(choice, /* statement= */ false, scope);
    } else if (expression instanceof Expression.Cast cast) {
      return converted(lower(cast.operand(), scope), cast.type());
    } else if (expression instanceof Expression.InstanceOf test) {
      return typeTest(test, scope);
    } else if (expression instanceof Expression.ArrayCreation array) {
      return OpTrees.call(site, LibraryHints.ARRAY, "of", null, lowerAll(array.elements(), scope));
    } else if (expression instanceof Expression.ArrayAccess access) {
      Op array = lower(access.array(), scope);
      return OpTrees.call(
          site, LibraryHints.ARRAY, "get", array, List.of(lower(access.index(), scope)));
    } else if (expression instanceof Expression.ClassLiteral literal) {
      return new Op.Constant(literal.type().simpleName());
    } else if (expression instanceof Expression.This || expression instanceof Expression.Super) {
      return new Op.Self();
    }
    return new Op.Unknown(site.toString(), List.of());
  }

  /** The machine only has whole numbers, whose division would drop the fraction. */
  static Op converted(Op value, TypeName type) {
    return type.arrayDepth() == 0 && Set.of("double", "float").contains(type.name())
        ? new Op.Unknown(type.name(), List.of(value))
        : value;
  }

  static Op literal(Expression.Literal literal) {
    String text = literal.text();
    return switch (literal.kind()) {
      case NULL -> Op.NOTHING;
      case BOOLEAN -> new Op.Constant(Boolean.valueOf(text));
      case STRING, CHARACTER -> new Op.Constant(text);
      case INT, LONG, FLOATING ->
          literal.kind() != Expression.LiteralKind.FLOATING && Scalars.isNumber(text)
              ? new Op.Constant(Long.valueOf(text))
              : new Op.Unknown(text, List.of());
    };
  }

  private Op typeTest(Expression.InstanceOf test, Scope scope) {
    Op operand = lower(test.operand(), scope);
    if (test.binding().isPresent()) {
      Variable binding = test.binding().get();
      scope.declare(binding);
      operand = new Op.Assign(binding.site(), new Op.Local(binding.name()), operand, false);
    }
    JavaType tested = scope.type().resolve(test.type());
    return new Op.TypeTest(operand, Exceptions.nameOf(tested.name()), tested.symbol().isPresent());
  }

  private Op unary(Expression.Unary unary, Scope scope) {
    Site site = unary.site();
    if (unary.assigns()) {
      String back = unary.operator().equals("++") ? "-" : "+";
      return unary.isPostfix()
          ? new Op.Operator(site, back, step(unary, scope), ONE)
          : step(unary, scope);
    }
    Op operand = lower(unary.operand(), scope);
    return switch (unary.operator()) {
      case "!" -> new Op.Operator(site, "!", operand, Op.NOTHING);
      case "+" -> operand;
      case "-" ->
          operand instanceof Op.Constant constant && constant.value() instanceof Long number
              ? new Op.Constant(-number)
              : new Op.Operator(site, "-", new Op.Constant(0L), operand);
      default -> new Op.Unknown(unary.operator(), List.of(operand));
    };
  }

  private Op step(Expression.Unary unary, Scope scope) {
    return store(unary.site(), unary.operand(), unary.operator().substring(1), ONE, scope);
  }

  /**
   * Lowers an assignment; {@code operator} combines the operand with the old value, or is empty.
   */
  private Op store(Site site, Expression written, String operator, Op operand, Scope scope) {
    Op target = variable(lower(written, scope));
    Op value = operator.isEmpty() ? operand : new Op.Operator(site, operator, target, operand);
    if (target instanceof Op.Call element) {
      List<Op> arguments = new ArrayList<>(element.arguments());
      arguments.add(value);
      return OpTrees.call(
          site, LibraryHints.ARRAY, "set", element.receiver(), List.copyOf(arguments));
    } else if (!(target instanceof Op.Local || target instanceof Op.Field)) {
      return value;
    }
    boolean adds =
        value instanceof Op.Operator sum
            && sum.operator().equals("+")
            && (variable(sum.left()).equals(target) || variable(sum.right()).equals(target));
    boolean outlives =
        !(target instanceof Op.Local local) || scope.outliving().contains(local.name());
    Op assignment = new Op.Assign(site, target, value, adds && outlives);
    return target instanceof Op.Field field && field.owner() instanceof Op.Local entity
        ? session
            .marks
            .stepAt(written.site(), scope.path())
            .map(write ->
                OpTrees.block(
                    List.of(assignment, OpTrees.flush(site, field.slot().owner(), entity, write))))
            .orElse(assignment)
        : assignment;
  }

  /** What is assigned is no constant, whatever the interpreter read in its few rounds. */
  private static Op variable(Op op) {
    return op instanceof Op.Field field ? new Op.Field(field.owner(), field.slot(), null) : op;
  }
}
