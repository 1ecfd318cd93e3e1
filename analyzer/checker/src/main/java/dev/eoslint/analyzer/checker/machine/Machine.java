package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.Host;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.function.Supplier;

/**
 * The simulator for one run of a pipeline's process: it executes the program under a {@link
 * Scenario} and returns the {@link Run}. It holds the parts of the simulation, such as the
 * interpreter and the models of consumer, producer and databases, and the state that they share. A
 * restart gets a new machine.
 */
public final class Machine {
  /** The nodes that one run may evaluate. */
  private static final int BUDGET = 400_000;

  /** An outage ends after this many attempts, so that endless retries succeed. */
  private static final int LONGEST_OUTAGE = 12;

  final Program program;
  final Scenario scenario;
  final Run run;
  final Evaluator evaluator = new Evaluator(this);
  final Routines routines = new Routines(this);
  final Calls calls = new Calls(this);
  final Heap heap = new Heap(this);
  final Decisions decisions = new Decisions(this);
  final Scheduler scheduler = new Scheduler(this);
  final Sends sends = new Sends(this);
  final Stores stores = new Stores(this);
  final Lookups lookups = new Lookups(this);
  final LoadedRows loadedRows = new LoadedRows(this);
  final RecalledValues recalledValues = new RecalledValues(this);
  final MissingRows missingRows = new MissingRows(this);
  final Buffers buffers = new Buffers(this);
  final Rounds rounds = new Rounds(this);
  final Jdbc jdbc = new Jdbc(this);
  final Host host = new LibraryHost(this);
  final GroupMembership membership = new GroupMembership(this);
  final ConsumerModel consumer;
  final FetchPositions positions;
  final CommittedOffsets commits;
  final ContainerModel container;
  SimulatedThread thread = new SimulatedThread(null, 0);
  Durable durable;

  private int section;
  private int outageAttempts;
  private int outageDelivery;

  private Machine(Program program, Scenario scenario) {
    this.program = program;
    this.scenario = scenario;
    this.run = new Run(scenario.route());
    this.durable = scenario.start();
    this.consumer = new ConsumerModel(this, scenario);
    this.positions = new FetchPositions(this, scenario);
    this.commits = new CommittedOffsets(this, scenario.input());
    this.container = new ContainerModel(this);
  }

  /** Runs {@code program} until it ends or has nothing left to do. */
  public static Run run(Program program, Scenario scenario) {
    return new Machine(program, scenario).live();
  }

  private Run live() {
    Site root = program.code().roots().get(program.code().roots().size() - 1).site();
    try {
      try {
        if (program.container().isPresent()) {
          container.drive(program.container().get());
        } else {
          program
              .code()
              .roots()
              .forEach(each -> routines.enter(each, Data.named("this"), List.of()));
        }
      } catch (Thrown escaped) {
        run.end = Run.End.THREW;
      }
      scheduler.runUntil(() -> false);
      log(RunEvent.Kind.ENDED, root, 0);
    } catch (Halt halt) {
      run.end = halt.end;
    }
    run.snapshots.add(new Run.Snapshot(run.events.size(), durable));
    run.passed = commits.passed();
    return run;
  }

  void spend() {
    if (++run.work > BUDGET) {
      throw new Halt(Run.End.OUT_OF_BUDGET);
    }
  }

  /**
   * Notes that a failure from here on may have other consequences than an earlier one: it has other
   * handlers, or meets another flag, mark, send or offset.
   */
  void startSection() {
    section++;
  }

  /** Runs code whose failures a proxy or a library may catch. */
  Val inOwnSection(Supplier<Val> code) {
    int own = ++section;
    int faults = run.possible.size();
    try {
      return code.get();
    } finally {
      // Code that cannot fail and sets no flag does not part the calls around it.
      section += section == own && run.possible.size() == faults ? -1 : 1;
    }
  }

  void log(RunEvent event) {
    run.events.add(event);
    Step step = event.step();
    if (step == null ? event.kind() != RunEvent.Kind.LEFT : !FaultClass.isPlainCall(step)) {
      startSection();
    }
  }

  void log(RunEvent.Kind kind, Site site, int records) {
    log(kind, site, records, RunEvent.Detail.NONE);
  }

  void log(RunEvent.Kind kind, Site site, int records, RunEvent.Detail detail) {
    log(new RunEvent(kind, site, records, null, detail, null));
  }

  void log(RunEvent.Kind kind, Step step, int records, RunEvent.Detail detail) {
    log(new RunEvent(kind, step.site(), records, step, detail, null));
  }

  /** Says that {@code step} is durable on its own. */
  void done(Step step, int records, boolean inHandler) {
    RunEvent.Detail detail = inHandler ? RunEvent.Detail.IN_HANDLER : RunEvent.Detail.NONE;
    log(new RunEvent(RunEvent.Kind.DONE, step.site(), records, step, detail, thread.start));
    snapshot();
  }

  void snapshot() {
    run.snapshots.add(new Run.Snapshot(run.events.size(), durable));
  }

  void doubt(Site site, Run.Doubt doubt) {
    run.doubts.putIfAbsent(site, doubt);
  }

  /** Returns the set of records that a call with these operands is for. */
  int recordsOf(Data operands) {
    return operands.records() != 0 && (thread.records == 0 || operands.is(Data.BULK))
        ? operands.records()
        : thread.records;
  }

  /** Offers a fault to the search, and returns whether it strikes now. */
  boolean strikes(Fault fault) {
    if (!run.traits.contains(Run.Trait.POLLS)) {
      return false;
    }
    if (fault.isOfWork() && container.hasAcknowledged(fault.records())) {
      run.traits.add(Run.Trait.WORKS_AFTER_ACKNOWLEDGMENT);
    }
    boolean offered = fault.records() == 0 || (fault.records() & consumer.firstPoll()) != 0;
    if (offered && run.possible.add(fault) && scenario.faults().isEmpty()) {
      FaultClass.of(fault, thread, section).ifPresent(alike -> run.classify(fault, alike));
    }
    if (scenario.faults().isEmpty()) {
      return false;
    } else if (scenario.faults().contains(fault)) {
      return run.struck.add(fault) || fault.kind() == Fault.Kind.MALFORMED;
    } else if (fault.kind() != Fault.Kind.THROWS && fault.kind() != Fault.Kind.FAILS_LATER) {
      return false;
    } else if (!scenario.faults().contains(fault.asOutage())) {
      return false;
    }
    if (run.struck.add(fault.asOutage())) {
      outageDelivery = consumer.deliveries();
    }
    // A container retries by delivering the record again.
    return (outageDelivery == consumer.deliveries() || givesUp())
        && outageAttempts++ < LONGEST_OUTAGE;
  }

  /** Throws if the scenario has the task fail that has started at {@code start}. */
  void mayFailTask(Site start) {
    if (scenario.faults().isEmpty()) {
      return;
    }
    Fault fault = Fault.ofTask(start);
    if (scenario.faults().contains(fault) && run.struck.add(fault)) {
      throw new Thrown(Failure.of(Exceptions.UNCHECKED));
    }
  }

  private boolean givesUp() {
    return program.container().filter(Container::givesUp).isPresent();
  }

  /** Throws one of {@code exceptions} if the scenario has {@code step} fail in this way. */
  void mayThrow(Fault.Kind kind, Step step, int records, List<String> exceptions) {
    for (String exception : exceptions) {
      if (strikes(new Fault(kind, step, records, exception))) {
        RunEvent.Detail detail =
            kind == Fault.Kind.THROWS_AFTER_EFFECT
                ? RunEvent.Detail.AFTER_EFFECT
                : RunEvent.Detail.NONE;
        log(RunEvent.Kind.FAILED, step, records, detail);
        throw new Thrown(Failure.ofOutage(exception, kind == Fault.Kind.THROWS_AFTER_EFFECT));
      }
    }
  }
}
