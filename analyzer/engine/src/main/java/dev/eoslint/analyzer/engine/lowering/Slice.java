package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Outline;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Reachable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Slices the model checker's program: it finds the routines that affect no side effect, no commit
 * and no condition of either, and gives each an {@link Outline}, a one-step stub. So a parser,
 * mapper or data layer cannot use up the budget of the search.
 *
 * <p>A routine stays if it, or anything that it calls, sends or writes, calls a client, reads a
 * store that the program writes, touches a field that outlives a record, uses threads, transactions
 * or offsets, or catches the failure of a step without rethrowing it. What reaches it through its
 * arguments is only known in a run, so the checker decides that for each call.
 */
final class Slice {

  /** A smaller routine is cheap to run, and may pick the key or flag that a condition asks for. */
  private static final int FEWEST_NODES = 60;

  /** A class that calls the methods it inherits from a library more often is a generated parser. */
  private static final int MOST_GUESSED_CALLS = 30;

  /** A write that names no store changes that of an entity which it is given. */
  private static final String ANY_STORE = "*";

  private static final Op OPERANDS = new Op.Local(Outline.OPERANDS);

  private final Summaries summaries;
  private final Set<Slot> memory;
  private final Map<Routine, List<Op>> nodes;
  private final Map<Routine, List<Routine>> callers = new HashMap<>();
  private final Map<Routine, Map<Object, Op>> failures = new HashMap<>();
  private final List<Step> steps;
  private final Set<String> written = new HashSet<>();
  private final Set<String> parsers;

  private Slice(Map<Routine, List<Op>> nodes, Summaries summaries, Set<Slot> memory) {
    this.summaries = summaries;
    this.memory = memory;
    this.nodes = nodes;
    nodes.forEach((caller, own) ->
        OpTrees.callees(caller, own)
            .forEach(
                callee -> callers.computeIfAbsent(callee, none -> new ArrayList<>()).add(caller)));
    this.steps = nodes.values().stream().flatMap(List::stream).flatMap(OpTrees::stepOf).toList();
    for (Step step : steps) {
      if (step.isWork() && step.action() instanceof Step.Access access) {
        written.add(access.write() == null ? ANY_STORE : access.write().store());
      }
    }
    Map<String, Set<Site>> guessed =
        nodes.values().stream()
            .flatMap(List::stream)
            .filter(Slice::isInherited)
            .flatMap(OpTrees::stepOf)
            .filter(Slice::isGuessed)
            .map(Step::site)
            .collect(Collectors.groupingBy(Site::file, Collectors.toSet()));
    guessed.values().removeIf(sites -> sites.size() <= MOST_GUESSED_CALLS);
    this.parsers = guessed.keySet();
  }

  /** Outlines what it can, and returns the number of nodes that remain. */
  static int apply(List<Routine> roots, Summaries summaries, Set<Slot> memory) {
    return new Slice(OpTrees.reachable(roots), summaries, memory).outlineAllBut(roots);
  }

  private int outlineAllBut(List<Routine> roots) {
    Set<Routine> kept = reaching(this::matters);
    Set<Routine> creating = reaching(Slice::creates);
    kept.addAll(roots);
    int remaining = 0;
    for (Routine routine : nodes.keySet()) {
      Summaries.Summary summary = summaries.of(routine);
      boolean parses = parsers.contains(routine.site().file()) && summary.steps > 0;
      if (kept.contains(routine)) {
        remaining += nodes.get(routine).size();
      } else if (parses || (summary.size > FEWEST_NODES && returnsData(routine))) {
        List<Op> parts = new ArrayList<>(failuresOf(routine).values());
        parts.add(OPERANDS);
        routine.outlineAs(
            new Outline(
                OpTrees.block(parts),
                summary.mutates || summary.writesField,
                creating.contains(routine),
                parses));
      }
    }
    return remaining;
  }

  /** Returns the routines that hold such a node, and all that call them. */
  private Set<Routine> reaching(Predicate<Op> test) {
    List<Routine> holders =
        nodes.entrySet().stream()
            .filter(own -> own.getValue().stream().anyMatch(test))
            .map(Map.Entry::getKey)
            .toList();
    return Reachable.from(holders, routine -> callers.getOrDefault(routine, List.of()));
  }

  private boolean matters(Op op) {
    if (op instanceof Op.Field field) {
      return memory.contains(field.slot());
    } else if (op instanceof Op.Try attempt) {
      return !attempt.handlers().stream().allMatch(this::passesOn)
          && summaries.of(attempt.body()).steps > 0;
    } else if (op instanceof Op.Call call
        && (!call.advice().isEmpty()
            || LibraryHints.isModelledExactly(call)
            || (call.step() != null && !isIdle(call.step())))) {
      return true;
    }
    return OpTrees.routines(op).stream().anyMatch(routine -> !routine.advice().isEmpty());
  }

  /** A parser recovers from bad input by itself, which skips no work. */
  private boolean passesOn(Op.Catch handler) {
    return parsers.contains(handler.site().file()) || alwaysThrows(handler.body());
  }

  private boolean alwaysThrows(Op op) {
    return Branches.leaves(op) && summaries.of(op).jumps.isEmpty();
  }

  /** Returns whether all that a step means for delivery is that it can fail. */
  private boolean isIdle(Step step) {
    if (step.action() instanceof Step.Access access) {
      Step.Check check = access.check();
      return !step.isWork() && !step.lazy() && check != null && !mayFindWrite(check);
    }
    return step.onlyFails() || (isGuessed(step) && parsers.contains(step.site().file()));
  }

  private boolean mayFindWrite(Step.Check check) {
    return written.contains(check.store())
        || (written.contains(ANY_STORE) && (check.guards() || check.byState()))
        || steps.stream().anyMatch(step -> step.action() == Step.Client.SEEK);
  }

  private static boolean isGuessed(Step step) {
    return step.action() instanceof Step.Unseen unseen && !unseen.command();
  }

  private static boolean isInherited(Op op) {
    return op instanceof Op.Call call
        && (call.receiver() == null ? call.type().isEmpty() : call.receiver() instanceof Op.Self);
  }

  private static boolean creates(Op op) {
    return op instanceof Op.New
        || (op instanceof Op.Call call && LibraryTypes.isCollection(call.type()));
  }

  /**
   * A constructor fills its object, and code that makes an exception decides which handler runs.
   */
  private boolean returnsData(Routine routine) {
    return !routine.name().equals(Method.CONSTRUCTOR)
        && !alwaysThrows(routine.body())
        && nodes.getOrDefault(routine, List.of()).stream()
            .noneMatch(
                op -> op instanceof Op.Exit exit && exceptionMadeBy(exit.value()).isPresent());
  }

  private static Optional<String> exceptionMadeBy(Op op) {
    Stream<String> types =
        op instanceof Op.New creation
            ? creation.types().stream()
            : op instanceof Op.Call call && call.method().equals(Method.CONSTRUCTOR)
                ? Stream.of(call.type())
                : Stream.empty();
    return types.filter(type -> type.endsWith("Exception")).findFirst();
  }

  /** Returns one node for each way in which a routine fails; a recursive call adds none. */
  private Map<Object, Op> failuresOf(Routine routine) {
    Map<Object, Op> found = failures.get(routine);
    if (found == null) {
      found = new LinkedHashMap<>();
      failures.put(routine, found);
      addFailures(routine.body(), routine.isActive(), found);
    }
    return found;
  }

  /** Only active code is searched for the conditions under which it throws. */
  private void addFailures(Op op, boolean searched, Map<Object, Op> found) {
    if (op instanceof Op.Try attempt && !attempt.handlers().isEmpty()) {
      Map<Object, Op> inside = new LinkedHashMap<>();
      addFailures(attempt.body(), searched, inside);
      Site handler = attempt.handlers().get(0).site();
      inside.forEach((way, failing) -> {
        if (parsers.contains(handler.file())) {
          found.putIfAbsent(way, failing);
        } else {
          found.putIfAbsent(
              List.of(handler, way), new Op.Try(failing, attempt.handlers(), Op.NOTHING));
        }
      });
      addFailures(attempt.cleanup(), searched, found);
      return;
    }
    OpTrees.of(op).forEach(part -> addFailures(part, searched, found));
    for (Routine callee : OpTrees.routines(op)) {
      new LinkedHashMap<>(failuresOf(callee)).forEach(found::putIfAbsent);
      if (searched && callee.name().isEmpty() && !callee.isActive()) {
        addFailures(callee.body(), true, found);
      }
    }
    OpTrees.stepOf(op)
        .forEach(step ->
            found.putIfAbsent(
                step.action() instanceof Step.Access access ? access.failures() : step.action(),
                new Op.Call(
                    step.site(),
                    "",
                    "",
                    null,
                    List.of(OPERANDS),
                    step,
                    List.of(),
                    false,
                    List.of())));
    exceptionMadeBy(op)
        .filter(type -> searched)
        .ifPresent(type -> found.putIfAbsent(type, perhapsThrow(type, op)));
  }

  private static Op perhapsThrow(String type, Op exception) {
    Site site =
        exception instanceof Op.New creation ? creation.site() : ((Op.Call) exception).site();
    return new Op.If(
        new Branch(site, null, false, false, false),
        new Op.Unknown(type, List.of(OPERANDS)),
        new Op.Throw(site, exception),
        Op.NOTHING);
  }
}
