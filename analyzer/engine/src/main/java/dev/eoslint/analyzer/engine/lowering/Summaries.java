package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes an effect summary for a piece of the model checker's program, including all that it
 * calls: its size, and whether it polls, throws, jumps or changes fields and collections. Slicing
 * and the choice of the usual branch rest on these summaries.
 */
final class Summaries {
  /** Larger methods map data, and their branches would use up the search. */
  private static final int LARGEST_TRANSITION = 300;

  private static final int MOST_TRANSITION_BRANCHES = 6;

  private final Optional<Site> pollLoop;
  private final Map<Routine, Summary> finished = new HashMap<>();

  Summaries(Optional<Site> pollLoop) {
    this.pollLoop = pollLoop;
  }

  /** What code does. */
  static final class Summary {
    /** Code that is called twice counts twice, which could overflow. */
    private static final int MOST = 1_000_000;

    int size;
    int steps;
    boolean active;
    boolean polls;
    boolean holdsPollLoop;
    boolean replays;
    boolean raises;
    boolean mutates;
    boolean writesField;

    /** Whether it calls a routine that is still being lowered, and whose steps are not counted. */
    boolean recurses;

    /** The labels outside of it that it jumps to. */
    final Set<String> jumps = new HashSet<>();

    private void addCalled(Summary other) {
      size = Math.min(MOST, size + other.size);
      steps = Math.min(MOST, steps + other.steps);
      active |= other.active;
      polls |= other.polls;
      holdsPollLoop |= other.holdsPollLoop;
      replays |= other.replays;
      mutates |= other.mutates;
      recurses |= other.recurses;
      writesField |= other.writesField;
    }
  }

  Summary of(Op... ops) {
    Summary summary = new Summary();
    for (Op op : ops) {
      add(op, summary);
    }
    return summary;
  }

  /** A routine that is still being lowered adds nothing: its caller is a part of it. */
  Summary of(Routine routine) {
    return finished.getOrDefault(routine, new Summary());
  }

  /** Gives a routine its body. */
  void define(Routine routine, Op body, List<AroundAdvice> advice) {
    Summary summary = of(body);
    OpTrees.recoveries(advice).forEach(recovery -> summary.addCalled(of(recovery)));
    summary.active |= advice.stream().anyMatch(AroundAdvice.Async.class::isInstance);
    finished.put(routine, summary);
    routine.define(body, advice, summary.active, summary.polls);
    if (summary.writesField && summary.size <= LARGEST_TRANSITION && isTransition(routine)) {
      routine.markTransition();
    }
  }

  private static boolean isTransition(Routine routine) {
    long branches = OpTrees.within(routine.body()).stream().filter(Op.If.class::isInstance).count();
    if (branches == 0 || branches > MOST_TRANSITION_BRANCHES) {
      return false;
    }
    List<Slot> read = new ArrayList<>();
    List<Slot> written = new ArrayList<>();
    for (List<Op> nodes : OpTrees.reachable(List.of(routine)).values()) {
      for (Op op : nodes) {
        if (op instanceof Op.Field field) {
          read.add(field.slot());
        } else if (op instanceof Op.Assign assign && assign.target() instanceof Op.Field field) {
          written.add(field.slot());
        }
      }
    }
    // The target of an assignment is a node too.
    written.forEach(read::remove);
    return written.stream().anyMatch(read::contains);
  }

  private void add(Op op, Summary summary) {
    summary.size++;
    OpTrees.of(op).forEach(part -> add(part, summary));
    boolean wrote = summary.writesField;
    for (Routine routine : OpTrees.routines(op)) {
      summary.addCalled(of(routine));
      summary.recurses |= !finished.containsKey(routine);
    }
    if (op instanceof Op.New) {
      // A constructor fills an object that nobody else has yet.
      summary.writesField = wrote;
    } else if (op instanceof Op.Call call) {
      Step step = call.step();
      summary.steps += step == null ? 0 : 1;
      summary.polls |= step != null && step.action() == Step.Client.POLL;
      summary.replays |= step != null && step.action() == Step.Client.SEEK_TO_BEGINNING;
      summary.active |= LibraryHints.activates(call);
      summary.mutates |= LibraryHints.mutates(call);
    } else if (op instanceof Op.Assign assign) {
      summary.writesField |= assign.target() instanceof Op.Field;
    } else if (op instanceof Op.Exit exit) {
      summary.jumps.add(exit.label());
    } else if (op instanceof Op.Labeled labeled) {
      summary.jumps.remove(labeled.label());
    } else if (op instanceof Op.Throw) {
      summary.raises = true;
    } else if (op instanceof Op.Loop loop) {
      summary.holdsPollLoop |= isPollLoop(loop.branch().site());
    } else if (op instanceof Op.Each each) {
      summary.holdsPollLoop |= isPollLoop(each.site());
    }
  }

  /** Returns whether a loop that polls is neither the poll loop nor around it. */
  boolean isInsidePollLoop(Site loop, Op body) {
    return pollLoop.isPresent() && !isPollLoop(loop) && !of(body).holdsPollLoop;
  }

  private boolean isPollLoop(Site loop) {
    return pollLoop.filter(loop::equals).isPresent();
  }
}
