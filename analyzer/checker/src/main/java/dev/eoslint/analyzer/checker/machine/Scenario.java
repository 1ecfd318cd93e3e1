package dev.eoslint.analyzer.checker.machine;

import java.util.List;
import java.util.stream.Stream;

/**
 * The parameters that determine one simulated run: the input records, the outcomes of unknown
 * conditions, the faults to inject, and the durable state to start from.
 *
 * @param restart whether an earlier process has left {@code start}
 * @param manualCommit whether database connections come without auto-commit, as from a pool
 * @param notesOutputs whether the run keeps what it sends, and so runs all code that changes a
 *     payload
 */
public record Scenario(
    Input input,
    BranchChoices route,
    List<Fault> faults,
    Durable start,
    boolean restart,
    boolean manualCommit,
    boolean notesOutputs) {

  public Scenario(
      Input input,
      BranchChoices route,
      List<Fault> faults,
      Durable start,
      boolean restart,
      boolean manualCommit) {
    this(input, route, faults, start, restart, manualCommit, /* notesOutputs= */ false);
  }

  public Scenario notingOutputs() {
    return new Scenario(
        input, route, faults, start, restart, manualCommit, /* notesOutputs= */ true);
  }

  public Scenario with(Fault fault) {
    return new Scenario(
        input,
        route,
        Stream.concat(faults.stream(), Stream.of(fault)).toList(),
        start,
        restart,
        manualCommit,
        notesOutputs);
  }

  /** Returns the route that a set of records takes. */
  public BranchChoices routeOf(int records) {
    return input.routes(records) || !route.dependsOn(Choice.Kind.CONTENT)
        ? route
        : route.without(Choice.Kind.CONTENT);
  }

  public Scenario with(Input other) {
    return new Scenario(other, route, faults, start, restart, manualCommit, notesOutputs);
  }

  public Scenario withoutFaults() {
    return new Scenario(input, route, List.of(), start, restart, manualCommit, notesOutputs);
  }

  public Scenario withOnly(Fault fault) {
    return new Scenario(input, route, List.of(fault), start, restart, manualCommit, notesOutputs);
  }

  public Scenario with(BranchChoices other) {
    return new Scenario(input, other, faults, start, restart, manualCommit, notesOutputs);
  }

  /** Returns the scenario of the restart after a crash. Only a malformed record is still there. */
  public Scenario after(Durable left) {
    List<Fault> lasting =
        faults.stream().filter(fault -> fault.kind() == Fault.Kind.MALFORMED).toList();
    return new Scenario(input, route, lasting, left, true, manualCommit, notesOutputs);
  }
}
