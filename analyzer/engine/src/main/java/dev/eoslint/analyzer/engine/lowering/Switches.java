package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.ir.Expression;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates a {@code switch} statement or expression into a chain of if-else nodes of the crash
 * checker's intermediate representation.
 */
record Switches(Session session) {

  /** A {@code yield} leaves the nearest switch that is no statement. */
  Op lower(Expression.Switch choice, boolean statement, Scope around) {
    String label = Session.nameAt("switch", choice.site());
    Op selected = new Op.Local(label);
    Op selector = session.expressions.lower(choice.selector(), around);
    Scope scope =
        around.with(
            new Scope.Jumps(
                label, around.jumps().continues(), statement ? around.jumps().yields() : label));
    List<Expression.Case> cases = choice.cases();
    List<Op> bodies =
        cases.stream().map(each -> session.statements.lowerAll(each.body(), scope)).toList();
    Op chain = Op.NOTHING;
    for (int index = 0; index < cases.size(); index++) {
      if (cases.get(index).isDefault()) {
        chain = arm(index, cases, bodies, label);
      }
    }
    for (int index = cases.size() - 1; index >= 0; index--) {
      Expression.Case each = cases.get(index);
      if (!each.isDefault()) {
        Op arm = arm(index, cases, bodies, label);
        chain =
            session.branches.choice(each.site(), test(each, selected, scope), arm, chain, scope);
      }
    }
    return new Op.Block(
        List.of(
            new Op.Assign(choice.selector().site(), selected, selector, false),
            session.statements.labeled(label, chain)));
  }

  /** Returns the body of a case with those that it falls into. */
  private static Op arm(int start, List<Expression.Case> cases, List<Op> bodies, String label) {
    List<Op> parts = new ArrayList<>();
    for (int index = start; index < cases.size(); index++) {
      Op body = bodies.get(index);
      parts.addAll(body instanceof Op.Block block ? block.parts() : List.of(body));
      if (cases.get(index).arrow() || Branches.leaves(body)) {
        break;
      }
    }
    // The chain ends here anyway, and an arm that jumps would not be quiet.
    int last = parts.size() - 1;
    if (parts.get(last) instanceof Op.Exit exit && exit.label().equals(label)) {
      parts.set(last, exit.value());
    }
    return OpTrees.block(parts);
  }

  private Op test(Expression.Case each, Op selected, Scope scope) {
    return each.labels().stream()
        .<Op>map(label -> new Op.Operator(label.site(), "==", selected, label(label, scope)))
        .reduce((left, right) -> new Op.Operator(each.site(), "||", left, right))
        .orElseGet(() -> new Op.Unknown(Session.nameAt("case", each.site()), List.of(selected)));
  }

  /** A simple name is a constant of the selector's enum, unless it is a field with a value. */
  private Op label(Expression label, Scope scope) {
    Op lowered = session.expressions.lower(label, scope);
    if (lowered instanceof Op.Field field && field.known() != null) {
      return field.known();
    }
    return label instanceof Expression.Name name
            && !(lowered instanceof Op.Constant)
            && !scope.locals().containsKey(name.identifier())
        ? new Op.Constant(name.identifier())
        : lowered;
  }
}
