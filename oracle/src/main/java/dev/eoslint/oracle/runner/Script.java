package dev.eoslint.oracle.runner;

import java.util.ArrayList;
import java.util.List;

/** Counts the steps of a run, through its restarts, and says where its fault strikes. */
final class Script {

  private static final int MOST_STEPS = 3000;

  private final Fault fault;
  private final List<Fault> possible = new ArrayList<>();
  private int steps;

  Script(Fault fault) {
    this.fault = fault;
  }

  /** Takes a step that can go wrong in these ways, and returns the way in which it does. */
  Fault.Kind step(String call, List<Fault.Kind> kinds) {
    if (++steps > MOST_STEPS) {
      throw new AssertionError("The program does not drain after " + fault);
    }
    if (fault.kind() == Fault.Kind.NONE) {
      kinds.forEach(kind -> possible.add(new Fault(steps, call, kind)));
    }
    if (steps != fault.step()) {
      return Fault.Kind.NONE;
    }
    if (!call.equals(fault.call())) {
      throw new AssertionError("The run is not deterministic: " + call + " at " + fault);
    }
    return fault.kind();
  }

  /** Returns the faults that a run without one offered. */
  List<Fault> possibleFaults() {
    return List.copyOf(possible);
  }
}
