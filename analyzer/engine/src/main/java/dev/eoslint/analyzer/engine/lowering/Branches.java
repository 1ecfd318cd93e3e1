package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.engine.lowering.Summaries.Summary;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Translates conditions and branches into the model checker's intermediate representation. It
 * annotates each branch with the outcome that the interpreter found, if there was only one, and
 * with which arm is the usual one.
 */
record Branches(Session session) {

  Op condition(Expression written, Scope scope) {
    if (written instanceof Expression.Unary not && not.operator().equals("!")) {
      return new Op.Operator(not.site(), "!", condition(not.operand(), scope), Op.NOTHING);
    } else if (written instanceof Expression.Binary binary && binary.isLogical()) {
      return new Op.Operator(
          binary.site(),
          binary.operator(),
          operand(binary.left(), scope),
          operand(binary.right(), scope));
    }
    return session.expressions.lower(written, scope);
  }

  /** Variables stay: the checker runs more rounds than the interpreter, and they may change. */
  private Op operand(Expression written, Scope scope) {
    Op lowered = condition(written, scope);
    return session
        .recording
        .decided(written.site(), scope.path())
        .filter(outcome -> !varies(lowered))
        .<Op>map(outcome ->
            isPure(lowered)
                ? new Op.Constant(outcome)
                : new Op.Block(List.of(lowered, new Op.Constant(outcome))))
        .orElse(lowered);
  }

  private boolean varies(Op op) {
    if (op instanceof Op.Field field) {
      FieldSymbol symbol = session.fields.get(field.slot());
      return symbol != null && symbol.declaration().modifiers().contains("volatile");
    } else if (op instanceof Op.Call call) {
      return LibraryTypes.isAtomic(call.type());
    }
    return op instanceof Op.Local
        || (op instanceof Op.Operator && OpTrees.of(op).stream().anyMatch(this::varies));
  }

  private static boolean isPure(Op op) {
    return !(op instanceof Op.Call
            || op instanceof Op.Invoke
            || op instanceof Op.New
            || op instanceof Op.Assign)
        && OpTrees.of(op).stream().allMatch(Branches::isPure);
  }

  /** Returns a choice; {@code site} is where the interpreter has logged its outcomes. */
  Op.If choice(Site site, Op condition, Op then, Op otherwise, Scope scope) {
    Summary one = session.summaries.of(then);
    Summary other = session.summaries.of(otherwise);
    Branch branch =
        new Branch(
            site,
            session.recording.decided(site, scope.path()).orElse(null),
            isUsual(one, other),
            isQuiet(one) && isQuiet(other),
            one.polls || other.polls);
    return new Op.If(branch, condition, then, otherwise);
  }

  /** Where one arm leaves the block, the statements behind the choice belong to the other. */
  Op.If followedBy(Op.If choice, List<Op> rest) {
    boolean thenLeaves = leaves(choice.then());
    if (rest.isEmpty() || thenLeaves == leaves(choice.otherwise())) {
      return choice;
    }
    Summary leaving = session.summaries.of(thenLeaves ? choice.then() : choice.otherwise());
    Summary staying =
        session.summaries.of(thenLeaves ? choice.otherwise() : choice.then(), OpTrees.block(rest));
    // What a guard skips can also lie behind the block, so only more steps speak for leaving.
    boolean leavesUsually =
        leaving.polls != staying.polls ? leaving.polls : leaving.steps > staying.steps;
    Branch known = choice.branch();
    return new Op.If(
        new Branch(
            known.site(), known.decided(), leavesUsually == thenLeaves, false, known.polls()),
        choice.condition(),
        choice.then(),
        choice.otherwise());
  }

  static boolean leaves(Op op) {
    return op instanceof Op.Exit
        || op instanceof Op.Throw
        || (op instanceof Op.Block block && block.parts().stream().anyMatch(Branches::leaves));
  }

  Branch loop(Statement.Loop loop, Op condition, Op body, Op update, Scope scope) {
    Summary round = session.summaries.of(condition, body, update);
    Optional<Boolean> decided =
        loop.condition().isEmpty()
            ? Optional.of(true)
            : session.recording.decided(loop.condition().get().site(), scope.path());
    return new Branch(loop.site(), decided.orElse(null), true, isQuiet(round), round.polls);
  }

  private static boolean isUsual(Summary one, Summary other) {
    if (isOptionalReplay(one, other) || isOptionalReplay(other, one)) {
      return other.replays;
    } else if (one.polls != other.polls) {
      return one.polls;
    } else if (one.steps != other.steps) {
      return one.steps > other.steps;
    } else if (one.raises != other.raises) {
      return other.raises;
    }
    return one.jumps.isEmpty() || !other.jumps.isEmpty();
  }

  /** A switch that replays the topic is usually off. Left on, it would hide every loss. */
  private static boolean isOptionalReplay(Summary arm, Summary other) {
    return arm.replays && !arm.holdsPollLoop && isQuiet(other);
  }

  private static boolean isQuiet(Summary arm) {
    return arm.steps == 0
        && arm.jumps.isEmpty()
        && !arm.raises
        && !arm.active
        && !arm.mutates
        && !arm.recurses;
  }
}
