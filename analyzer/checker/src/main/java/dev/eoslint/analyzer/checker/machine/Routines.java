package dev.eoslint.analyzer.checker.machine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Outline;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Simulates calls of the program's own methods, constructors and lambdas. It picks the target of a
 * virtual call, binds the arguments, and runs the body inside any framework proxies.
 */
final class Routines {
  private static final int FEW_TARGETS = 8;

  /** The value of a parameter of a method reference that the caller does not pass. */
  static final Val ABSENT = Data.named("absent argument");

  private static final int DEEPEST = 120;

  /**
   * The nodes after which a recursion that only computes is cut off. Each of its branches recurses,
   * so it grows exponentially.
   */
  private static final int LONGEST_RECURSION = 1_000;

  private final Machine machine;
  private final Proxies proxies;
  private final List<Routine> running = new ArrayList<>();

  /** How many nodes had been evaluated when each running routine began. */
  private final int[] starts = new int[DEEPEST];

  /** The routines of the recursions that were cut off, which this run does not enter again. */
  private final Set<Routine> cutOff = new HashSet<>();

  Routines(Machine machine) {
    this.machine = machine;
    this.proxies = new Proxies(machine);
  }

  Proxies proxies() {
    return proxies;
  }

  Val invoke(Op.Invoke invoke, Val receiver, List<Val> arguments) {
    if (receiver instanceof Closure closure) {
      return call(closure, arguments);
    }
    Routine target =
        invoke.targets().size() == 1 ? invoke.targets().get(0) : target(invoke, receiver);
    if (target.advice().isEmpty()) {
      return run(target, receiver, capturedBy(receiver), arguments);
    }
    // The hand-off to another thread is blamed on the call, not on the annotation.
    return enter(
        target,
        target.advice().stream()
            .map(each ->
                each instanceof AroundAdvice.Async ? new AroundAdvice.Async(invoke.site()) : each)
            .toList(),
        receiver,
        arguments);
  }

  /**
   * The body of an enum constant is a class named after it. Overloads that the types left open are
   * all tried.
   */
  private Routine target(Op.Invoke invoke, Val receiver) {
    List<Routine> targets = invoke.targets();
    if (receiver instanceof Val.Literal constant) {
      for (Routine target : targets) {
        if (target.owner().endsWith("$" + constant.value())) {
          return target;
        }
      }
    } else if (receiver instanceof Instance object
        && targets.stream().map(Routine::owner).distinct().count() == targets.size()) {
      for (String type : object.types) {
        for (Routine target : targets) {
          if (target.owner().equals(type)) {
            return target;
          }
        }
      }
    }
    List<Routine> few = narrowed(targets);
    for (Routine target : few.subList(0, few.size() - 1)) {
      if (machine.decisions.decide(
          symbolOf(target, targets), siteOfChoice(invoke, target), target.isActive())) {
        return target;
      }
    }
    return few.getLast();
  }

  /**
   * Returns a few of many targets, by choosing one half at a time. The search turns each choice on
   * the way to a harm, so asking for each target in turn would cost the square of their number.
   */
  private List<Routine> narrowed(List<Routine> targets) {
    if (targets.size() <= FEW_TARGETS) {
      return targets;
    }
    List<Routine> first = targets.subList(0, targets.size() / 2);
    // No other choice is made at this target, since the last of a few is never asked for.
    Routine last = first.getLast();
    boolean takesFirst =
        machine.decisions.decide(
            Data.of("up to", symbolOf(last, targets)),
            last.site(),
            first.stream().anyMatch(Routine::isActive));
    return narrowed(takesFirst ? first : targets.subList(first.size(), targets.size()));
  }

  /** Returns the condition that a target is called. Calls on one class share it. */
  private static Data symbolOf(Routine target, List<Routine> targets) {
    for (Routine other : targets) {
      if (!other.equals(target) && other.owner().equals(target.owner())) {
        return Data.at(target.site());
      }
    }
    return Data.named(target.owner());
  }

  /**
   * The search only ensures both outcomes at each site. So with more than two targets, each needs a
   * site of its own to be tried.
   */
  private static Site siteOfChoice(Op.Invoke invoke, Routine target) {
    return invoke.targets().size() > 2 ? target.site() : invoke.site();
  }

  Val create(Op.New creation, List<Val> arguments, Activation at) {
    if (isException(creation)) {
      List<String> names = creation.types().stream().map(Exceptions::nameOf).toList();
      List<String> types = new ArrayList<>(names);
      names.stream()
          .filter(name -> name.endsWith("Exception"))
          .reduce((own, inherited) -> inherited)
          .ifPresent(root -> types.addAll(Exceptions.lineage(root)));
      return new Failure(types, Calls.causeAmong(arguments));
    }
    Instance object =
        new Instance(
            creation.types(),
            at.self,
            creation.captures() ? new HashMap<>(at.variables) : Map.of(),
            machine.run);
    enter(creation.constructor(), object, arguments);
    object.inConstruction = false;
    return object;
  }

  private static boolean isException(Op.New creation) {
    for (String type : creation.types()) {
      if (type.endsWith("Exception")
          || (type.endsWith(Exceptions.ANY) && Exceptions.nameOf(type).equals(Exceptions.ANY))) {
        return true;
      }
    }
    return false;
  }

  Val call(Closure closure, List<Val> arguments) {
    return machine.inOwnSection(() -> callPlainly(closure, arguments));
  }

  /** Calls a function for a caller that lets its failures pass. */
  Val callPlainly(Closure closure, List<Val> arguments) {
    return run(closure.routine(), closure.self(), closure.variables(), arguments);
  }

  /** Calls a method through its proxies. */
  @CanIgnoreReturnValue
  Val enter(Routine routine, Val self, List<Val> arguments) {
    return enter(routine, routine.advice(), self, arguments);
  }

  private Val enter(Routine routine, List<AroundAdvice> advice, Val self, List<Val> arguments) {
    Supplier<Val> body = () -> run(routine, self, capturedBy(self), arguments);
    return proxies.around(advice, self, arguments, () -> machine.inOwnSection(body));
  }

  private static Map<String, Val> capturedBy(Val self) {
    return self instanceof Instance object ? object.captured : Map.of();
  }

  private static List<Val> operands(Val self, Map<String, Val> captured, List<Val> arguments) {
    List<Val> operands = new ArrayList<>(arguments);
    if (!self.equals(Val.NULL)) {
      operands.add(self);
    }
    if (!captured.isEmpty()) {
      operands.addAll(new TreeMap<>(captured).values());
    }
    return operands;
  }

  private boolean recursesTooFar(Routine routine) {
    int first = running.indexOf(routine);
    if (first >= 0 && machine.run.work - starts[first] > LONGEST_RECURSION) {
      cutOff.addAll(running.subList(first, running.size()));
    }
    return (!cutOff.isEmpty() && cutOff.contains(routine))
        || (first >= 0 && first != running.lastIndexOf(routine));
  }

  private Val run(Routine routine, Val self, Map<String, Val> captured, List<Val> arguments) {
    if (running.size() >= DEEPEST) {
      throw new Halt(Run.End.STUCK);
    } else if (!routine.isActive() && recursesTooFar(routine)) {
      // Both arms of its conditions run, so a walk over nested data would never end.
      return Data.of(routine.name(), arguments);
    }
    if (machine.thread.startsUp) {
      // Of the threads that start with the process, one instance of the poll loop is the pipeline.
      if (!routine.polls() || machine.run.shows(Run.Trait.POLLS)) {
        return Data.at(routine.site());
      }
      machine.thread.startsUp = false;
    }
    Outline outline = routine.outline();
    if (outline != null) {
      List<Val> operands = operands(self, captured, arguments);
      if (Outlines.fits(outline, operands, machine)) {
        Activation opaque = new Activation(new HashMap<>(), self, true);
        opaque.variables.put(
            Outline.OPERANDS,
            Data.of(routine.owner() + routine.name(), operands)
                .adding(new Ingredient.Code(routine.owner(), routine.name())));
        return machine.evaluator.evaluate(outline.body(), opaque);
      }
    }
    Activation at =
        new Activation(
            new HashMap<>(captured), self, routine.isActive() || routine.name().isEmpty());
    at.changesStatus =
        machine.loadedRows.entersTransition(routine, self) && !machine.evaluator.isUncertain();
    for (int index = 0; index < routine.parameters().size(); index++) {
      String name = routine.parameters().get(index);
      at.variables.put(
          name,
          index < arguments.size()
              ? arguments.get(index)
              : routine.spreads() ? ABSENT : Data.named(name));
    }
    starts[running.size()] = machine.run.work;
    running.add(routine);
    try {
      Val value = machine.evaluator.evaluate(routine.body(), at);
      Val result = Op.RETURN.equals(at.exit) ? at.exitValue : value;
      return at.perhapsReturned == null
          ? result
          : Evaluator.eitherResult(at.returnCondition, at.perhapsReturned, result);
    } finally {
      running.remove(running.size() - 1);
    }
  }
}
