package dev.eoslint.analyzer.checker.machine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The interpreter at the core of the simulator. It executes the statements and expressions ({@link
 * Op} nodes) of a pipeline's program, and counts each against the budget of the run.
 */
final class Evaluator {
  /** A loop that does not poll and runs more rounds than these makes no progress. */
  static final int MOST_ROUNDS = 40;

  private static final int MOST_TIMED_ROUNDS = 3;

  /** A third poll could be the second empty one, which ends the run before the batch is done. */
  private static final int MOST_GATHERED_POLLS = 2;

  private final Machine machine;

  /** The condition under which the current code may or may not run, if both arms are running. */
  private @Nullable Data perhaps;

  Evaluator(Machine machine) {
    this.machine = machine;
  }

  @CanIgnoreReturnValue
  Val evaluate(Op op, Activation at) {
    machine.spend();
    if (op instanceof Op.Local local) {
      Val value = at.variables.get(local.name());
      if (value instanceof PendingResult promise) {
        machine.rounds.noteRead(local.name(), promise, at);
      }
      return value == null ? Data.named(local.name()) : value;
    } else if (op instanceof Op.Constant constant) {
      return valueOf(constant);
    } else if (op instanceof Op.Call call) {
      return machine.calls.call(call, /* statement= */ false, at);
    } else if (op instanceof Op.Block block) {
      return block(block, at);
    } else if (op instanceof Op.Field field) {
      return machine.heap.read(evaluate(field.owner(), at), field);
    } else if (op instanceof Op.Self) {
      return at.self;
    } else if (op instanceof Op.Assign assign) {
      return assign(assign, at);
    } else if (op instanceof Op.Invoke invoke) {
      return machine.routines.invoke(
          invoke, evaluate(invoke.receiver(), at), evaluateAll(invoke.arguments(), at));
    } else if (op instanceof Op.Operator operator) {
      return operator(operator, at);
    } else if (op instanceof Op.If choice) {
      return choose(choice, at);
    } else if (op instanceof Op.Unknown unknown) {
      return Data.of(unknown.name(), evaluateAll(unknown.operands(), at));
    } else if (op instanceof Op.Function function) {
      return new Closure(function.routine(), new HashMap<>(at.variables), at.self);
    } else if (op instanceof Op.New creation) {
      return machine.routines.create(creation, evaluateAll(creation.arguments(), at), at);
    } else if (op instanceof Op.TypeTest test) {
      return isInstance(evaluate(test.operand(), at), test);
    }
    return control(op, at);
  }

  static Val valueOf(Op.Constant constant) {
    return constant.value() instanceof Long number
        ? Val.Num.constant(number)
        : new Val.Literal(constant.value());
  }

  List<Val> evaluateAll(List<Op> ops, Activation at) {
    if (ops.isEmpty()) {
      return List.of();
    }
    List<Val> values = new ArrayList<>(ops.size());
    for (Op op : ops) {
      Val value = evaluate(op, at);
      // The parameters that the caller of a method reference does not pass are left out.
      if (!Routines.ABSENT.equals(value)) {
        values.add(value);
      }
    }
    return values;
  }

  private Val control(Op op, Activation at) {
    if (op instanceof Op.Labeled labeled) {
      Val value = evaluate(labeled.body(), at);
      if (!labeled.label().equals(at.exit)) {
        return value;
      }
      at.exit = null;
      return at.exitValue;
    } else if (op instanceof Op.Exit exit) {
      at.exitValue = evaluate(exit.value(), at);
      at.exit = exit.label();
      if (at.searched && perhaps == null && exit.value().equals(Op.NOTHING)) {
        machine.log(RunEvent.Kind.LEFT, exit.site(), machine.thread.records);
      }
    } else if (op instanceof Op.Throw thrown) {
      Val exception = evaluate(thrown.exception(), at);
      if (perhaps != null && machine.thread.handlers > 0 && exception instanceof Failure) {
        // The search does not try the branches of this handler, one of which passes the failure on.
        machine.doubt(thrown.site(), Run.Doubt.UNKNOWN_RETHROW);
      }
      raise(exception, at);
    } else if (op instanceof Op.Try attempt) {
      return new Handlers(machine, at).run(attempt);
    } else if (op instanceof Op.Each each) {
      each(each, at);
    } else {
      loop((Op.Loop) op, at);
    }
    return Val.NULL;
  }

  /**
   * Throws, unless both arms of a condition are running. Then only this arm ends: a record that
   * fails validation is tried separately, as a malformed one.
   */
  private void raise(Val exception, Activation at) {
    if (perhaps == null) {
      throw new Thrown(
          exception instanceof Failure failure ? failure : Failure.of(Exceptions.UNCHECKED));
    }
    at.exit = "throw";
  }

  private Val block(Op.Block block, Activation at) {
    Val last = Val.NULL;
    for (Op part : block.parts()) {
      last = statement(part, at);
      if (at.exit != null) {
        break;
      }
    }
    return last;
  }

  private Val statement(Op op, Activation at) {
    if (op instanceof Op.Call call) {
      machine.spend();
      return machine.calls.call(call, /* statement= */ true, at);
    }
    return evaluate(op, at);
  }

  private Val assign(Op.Assign assign, Activation at) {
    Val value = evaluate(assign.value(), at);
    if (value instanceof Val.Num number
        && number.origin() != Val.Origin.SIZE
        && assign.value() instanceof Op.Operator) {
      boolean ofRecords =
          assign.counts() && machine.thread.records != 0 && machine.thread.handlers == 0;
      value = new Val.Num(number.value(), ofRecords ? Val.Origin.SIZE : Val.Origin.COUNTER);
    }
    if (value instanceof Val.Literal || assign.value() instanceof Op.Constant) {
      machine.startSection();
    }
    if (assign.target() instanceof Op.Local local) {
      machine.rounds.noteAssignment(local.name());
      Val before = at.variables.get(local.name());
      at.variables.put(local.name(), before == null ? value : joined(before, value));
    } else if (assign.target() instanceof Op.Field field) {
      Val owner = evaluate(field.owner(), at);
      // A constructor only wraps the failure; it is kept once the wrapper is stored.
      if (holdsFailure(value) && !(owner instanceof Instance object && object.inConstruction)) {
        machine.run.keptFailure = assign.site();
      }
      machine.heap.write(
          owner,
          field.slot(),
          perhaps == null ? value : joined(machine.heap.read(owner, field), value));
    }
    return value;
  }

  private Val joined(Val before, Val value) {
    return perhaps == null ? value : either(perhaps, before, value);
  }

  /** What has a structure is kept, since the code that follows is written for it. */
  static Val either(Data condition, Val one, Val other) {
    if (one.equals(other)) {
      return one;
    } else if (isStructured(other) != isStructured(one)) {
      return isStructured(other) ? other : one;
    } else if (one instanceof Val.Num
        && other instanceof Val.Num number
        && number.origin() != Val.Origin.CONSTANT) {
      return other;
    }
    Data both = Data.of("either", condition.calculated(), one, other).with(Data.PERHAPS);
    return condition.is(Data.STALE) ? both.adding(new Ingredient.Undecided()) : both;
  }

  /** Of two results, the one that is not empty leads to the work that is to be searched. */
  static Val eitherResult(Data condition, Val one, Val other) {
    if (isEmpty(one) != isEmpty(other)) {
      Val full = isEmpty(one) ? other : one;
      return full.equals(Val.NULL) ? either(condition, one, other) : full;
    }
    return either(condition, one, other);
  }

  private static boolean isEmpty(Val value) {
    return value instanceof Aggregate aggregate && aggregate.elements().isEmpty();
  }

  /** Returns whether both arms of a condition are running, so that this code may not run at all. */
  boolean isUncertain() {
    return perhaps != null;
  }

  private static boolean isStructured(Val value) {
    return !(value instanceof Data || value instanceof Val.Literal || value instanceof Val.Num);
  }

  /**
   * A listener for single records that keeps nothing in a field has no buffer that later records
   * could fill. So where it sets a size against the data of a record, the outcome depends on that
   * record and not on the load.
   */
  private boolean comparesContents(Val size, Val other) {
    return size instanceof Val.Num number
        && number.origin() == Val.Origin.SIZE
        && other instanceof Data data
        && data.records() != 0
        && machine.program.container().filter(container -> !container.batch()).isPresent()
        && !machine.heap.remembers();
  }

  /** An array here grows as it is filled, so its size is no limit for a count of records. */
  private static boolean asksIfFull(Op.Operator test, Val left, Val right) {
    return left instanceof Val.Num count
        && count.origin() == Val.Origin.SIZE
        && right instanceof Val.Num
        && Operators.compares(test.operator())
        && test.right() instanceof Op.Call length
        && length.type().equals("[]")
        && length.method().equals("size");
  }

  private Val operator(Op.Operator op, Activation at) {
    Val left = evaluate(op.left(), at);
    if (op.operator().equals("!")) {
      return Operands.not(left);
    } else if (!op.operator().equals("&&") && !op.operator().equals("||")) {
      Val right = evaluate(op.right(), at);
      if (comparesContents(left, right) || comparesContents(right, left)) {
        return Operators.symbolic(op.operator(), left, right);
      } else if (asksIfFull(op, left, right)) {
        right = Data.named("capacity");
      }
      boolean counted =
          op.operator().equals("<")
              && left instanceof Val.Num count
              && count.origin() == Val.Origin.COUNTER;
      return Operators.apply(
          op.operator(),
          left,
          counted ? machine.decisions.limit(right, op.site()) : right,
          op.site());
    }
    boolean decisive = op.operator().equals("||");
    Boolean known = Decisions.known(left);
    if (known != null) {
      return known == decisive ? left : evaluate(op.right(), at);
    }
    machine.missingRows.noteUntried((Data) left);
    Val right = evaluate(op.right(), at);
    Boolean second = Decisions.known(right);
    if (second != null || left.equals(right)) {
      return second != null && second == decisive ? right : left;
    }
    return Data.of(op.operator(), left, right);
  }

  private static boolean holdsFailure(Val value) {
    return value instanceof Failure
        || (value instanceof Instance wrapper
            && wrapper.fields.values().stream().anyMatch(Failure.class::isInstance));
  }

  private static Val isInstance(Val value, Op.TypeTest test) {
    String type = test.type();
    if (value instanceof Failure failure) {
      return Val.of(failure.is(type));
    } else if (value instanceof Instance object && test.ofProject()) {
      return Val.of(object.types.stream().map(Exceptions::nameOf).anyMatch(type::equals));
    }
    return value.equals(Val.NULL)
            || (value instanceof Data row && row.is(Data.NO) && test.ofProject())
        ? Val.FALSE
        : Data.of("instanceof " + type, value);
  }

  private Val choose(Op.If choice, Activation at) {
    Branch branch = choice.branch();
    if (at.changesStatus || (at.searched && !branch.quiet())) {
      return evaluate(
          holds(choice.condition(), branch, branch.usual(), at)
              ? choice.then()
              : choice.otherwise(),
          at);
    }
    Val condition = evaluate(choice.condition(), at);
    Boolean known = machine.decisions.settled(condition);
    known = known == null ? branch.decided() : known;
    known = known == null ? Response.outcomeAfterSuccess(choice.condition()) : known;
    return known == null
        ? both(choice, (Data) condition, at)
        : evaluate(known ? choice.then() : choice.otherwise(), at);
  }

  /** Each operand of {@code &&} and {@code ||} is a choice, so that tests of it elsewhere agree. */
  private boolean holds(Op condition, Branch branch, boolean usual, Activation at) {
    if (condition instanceof Op.Operator op && op.operator().equals("!")) {
      return !holds(op.left(), branch, !usual, at);
    } else if (condition instanceof Op.Operator op && op.operator().equals("&&")) {
      return holds(op.left(), branch, usual, at) && holds(op.right(), branch, usual, at);
    } else if (condition instanceof Op.Operator op && op.operator().equals("||")) {
      return holds(op.left(), branch, usual, at) || holds(op.right(), branch, usual, at);
    }
    Val value = evaluate(condition, at);
    if (branch.decided() != null
        && Decisions.known(value) == null
        && !((Data) value).is(Data.SIGNAL)) {
      return branch.decided() == (usual == branch.usual());
    }
    return machine.decisions.decide(value, branch.site(), usual);
  }

  private Val both(Op.If choice, Data condition, Activation at) {
    machine.missingRows.noteUntried(condition);
    Data outer = perhaps;
    perhaps = condition;
    try {
      Val first = evaluate(choice.then(), at);
      String firstExit = takeExit(condition, at);
      Val second = evaluate(choice.otherwise(), at);
      String secondExit = takeExit(condition, at);
      if ("throw".equals(firstExit) != "throw".equals(secondExit)) {
        machine.decisions.noteUntriedThrow(condition);
      }
      if (firstExit != null && secondExit != null) {
        at.exit = firstExit.equals("throw") ? secondExit : firstExit;
      }
      return eitherResult(condition, first, second);
    } finally {
      perhaps = outer;
    }
  }

  private static @Nullable String takeExit(Data condition, Activation at) {
    String exit = at.exit;
    if (Op.RETURN.equals(exit)) {
      at.perhapsReturned =
          at.perhapsReturned == null
              ? at.exitValue
              : eitherResult(condition, at.perhapsReturned, at.exitValue);
      at.returnCondition = condition;
    }
    at.exit = null;
    return exit;
  }

  private void each(Op.Each each, Activation at) {
    for (Val element : machine.host.elements(evaluate(each.elements(), at))) {
      machine.rounds.noteAssignment(each.variable());
      at.variables.put(each.variable(), element);
      int before = machine.run.events.size();
      machine.rounds.forElement(element, () -> evaluate(each.body(), at));
      if (at.exit != null) {
        return;
      }
      machine.rounds.noteGoesOn(element, before);
    }
    machine.rounds.noteEnd(each, at);
  }

  private void loop(Op.Loop loop, Activation at) {
    boolean polls = loop.branch().polls();
    for (int round = 0; (round == 0 && !loop.testsFirst()) || goesOn(loop, round, at); round++) {
      if (round > MOST_ROUNDS) {
        if (!polls && (!at.searched || loop.branch().quiet() || machine.thread.start != null)) {
          return;
        }
        throw new Halt(Run.End.STUCK);
      }
      machine.rounds.forTakenRecord(() -> evaluate(loop.body(), at));
      if (at.exit != null) {
        return;
      }
      evaluate(loop.update(), at);
    }
  }

  /** A loop over something unknown makes one round, and one against a deadline a few. */
  private boolean goesOn(Op.Loop loop, int round, Activation at) {
    Val condition = evaluate(loop.condition(), at);
    if (!(condition instanceof Data data) || data.is(Data.YES | Data.NO | Data.SIGNAL)) {
      boolean again = machine.decisions.decide(condition, loop.branch().site(), true);
      return again && (round == 0 || !(condition instanceof Data answer && answer.is(Data.ANSWER)));
    } else if (loop.branch().polls()) {
      return !loop.gathers() || round < MOST_GATHERED_POLLS;
    }
    machine.missingRows.noteUntried(data);
    List<RunEvent> events = machine.run.events;
    if (round > 0
        && at.searched
        && !loop.branch().quiet()
        && data.records() == 0
        && !data.is(Data.LOAD)
        && !events.isEmpty()
        && events.get(events.size() - 1).kind() == RunEvent.Kind.HANDLED) {
      // The unknown condition may well ask for another attempt.
      machine.doubt(loop.branch().site(), Run.Doubt.UNKNOWN_RETRY);
    }
    return round < (data.is(Data.LOAD) ? MOST_TIMED_ROUNDS : 1);
  }
}
