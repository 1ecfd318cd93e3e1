package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Input;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the checker's programs by hand, with each node on a line of its own. */
public final class TestProgram {
  public static final Op RECORD = new Op.Local("record");
  public static final String OUTAGE = "DataAccessException";

  private int line;

  public static Scenario scenario(Input input, Fault... faults) {
    return new Scenario(input, BranchChoices.USUAL, List.of(faults), Durable.EMPTY, false, false);
  }

  /** Returns the set of records of each event of a kind, in order. */
  public static List<Integer> records(Run run, RunEvent.Kind kind) {
    return run.events().stream().filter(History.is(kind)).map(RunEvent::records).toList();
  }

  public static Durable endOf(Run run) {
    return run.snapshots().get(run.snapshots().size() - 1).state();
  }

  public static Op block(Op... parts) {
    return new Op.Block(List.of(parts));
  }

  /** Returns a listener whose container commits on return and redelivers after a failure. */
  public Program listener(Op... body) {
    return listener(Container.Commit.ON_RETURN, Container.Outcome.REDELIVERED, body);
  }

  public Program listener(Container.Commit commit, Container.Outcome outcome, Op... body) {
    return inContainer(commit, outcome, /* transactional= */ false, body);
  }

  public Program transactionalListener(Op... body) {
    return inContainer(
        Container.Commit.ON_RETURN, Container.Outcome.REDELIVERED, /* transactional= */ true, body);
  }

  private Program inContainer(
      Container.Commit commit, Container.Outcome outcome, boolean transactional, Op... body) {
    Site site = site();
    Container container =
        new Container(
            site,
            commit,
            transactional,
            /* batch= */ false,
            /* awaitsResult= */ false,
            /* ordersAcknowledgments= */ false,
            new Container.Failure(site, true, outcome, false),
            Container.Signature.PLAIN,
            Optional.empty());
    return new Program(
        code(List.of("record"), block(body)), Optional.of(container), false, 500, step -> true);
  }

  /** Returns a program that drives its own consumer. */
  public Program main(boolean autoCommit, Op... body) {
    return new Program(
        code(List.of(), block(body)), Optional.empty(), autoCommit, 500, step -> true);
  }

  private Code code(List<String> parameters, Op body) {
    Routine root = new Routine(site(), "Pipeline", "run", parameters, false);
    root.define(body, List.of(), true, parameters.isEmpty());
    return new Code(List.of(root), Map.of(), false, Set.of());
  }

  /** Returns an endless loop that polls and then runs {@code body}. */
  public Op pollLoop(Op... body) {
    Branch branch = new Branch(site(), true, true, false, true);
    return new Op.Loop(
        branch, new Op.Constant(true), block(poll(), block(body)), Op.NOTHING, true, false);
  }

  public Op poll() {
    return new Op.Assign(site(), new Op.Local("records"), step(Step.Client.POLL), false);
  }

  /** Returns a loop that has each record of the last poll in {@link #RECORD}. */
  public Op forEachRecord(Op... body) {
    return new Op.Each(site(), "record", new Op.Local("records"), block(body));
  }

  public Op when(Op condition, Op then, Op otherwise) {
    return new Op.If(new Branch(site(), null, false, false, false), condition, then, otherwise);
  }

  public Op.Try attempt(Op body, String exception, Op... handler) {
    return new Op.Try(
        body,
        List.of(new Op.Catch(site(), List.of(exception), "e", block(handler), false)),
        Op.NOTHING);
  }

  /** Returns a write of {@link #RECORD} that no check looks for. */
  public Op.Call write(Step.Repetition repetition) {
    return access(repetition, null, null);
  }

  public Op.Call access(Step.Repetition repetition, Step.Check check, Step.Write write) {
    return step(
        new Step.Access("the call", repetition, true, "", List.of(OUTAGE), false, check, write),
        RECORD);
  }

  public Op.Call send(Step.Binding binding, Step.Completion completion) {
    return step(new Step.Send("out", binding, completion), RECORD);
  }

  public Op.Call step(Step.Action action, Op... arguments) {
    Site site = site();
    Step step = new Step(site, List.of(), "Client.call", false, action);
    return new Op.Call(
        site, "", "call", null, List.of(arguments), step, List.of(), false, List.of());
  }

  public Op partition(long number) {
    return library(
        "org.apache.kafka.common.TopicPartition",
        "<init>",
        new Op.Constant("in"),
        new Op.Constant(number));
  }

  /** Returns a map with the offset of one partition. */
  public Op offsets(long partition, long offset) {
    Op next =
        library(
            "org.apache.kafka.clients.consumer.OffsetAndMetadata",
            "<init>",
            new Op.Constant(offset));
    return library("java.util.Map", "of", partition(partition), next);
  }

  /** Returns a call of a constructor or a static method. */
  public Op library(String type, String method, Op... arguments) {
    return new Op.Call(
        site(), type, method, null, List.of(arguments), null, List.of(), false, List.of());
  }

  public Site site() {
    line++;
    return new Site("Pipeline.java", line, 1, line, 2);
  }
}
