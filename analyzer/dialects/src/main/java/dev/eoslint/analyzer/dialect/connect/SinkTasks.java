package dev.eoslint.analyzer.dialect.connect;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.kafka.offsets.LastOffsets;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Executes a project's own sink tasks as a worker would.
 *
 * <p>Source: {@code WorkerSinkTask.deliverMessages} and {@code commitOffsets}.
 */
final class SinkTasks {
  private static final Wording WORDING =
      new Wording(
          Map.of(
              Mistake.SWALLOWED_FAILURE,
              Explanation.of(
                  "Sink task swallows the failure of a record, so the record is skipped.",
                  "Connect commits the offsets of all records that put() has accepted.",
                  "Throw a RetriableException so that Connect delivers the records again."),
              Mistake.HANDED_OFF,
              Explanation.of(
                  "Sink task hands records to another thread, and Connect commits their offsets without waiting.",
                  "A failed write is not retried, and a crash loses every record that is still queued.",
                  "Wait for the writes in flush() and throw if one has failed.")));

  private final FactCollector facts;
  private final TaskSemantics semantics = new TaskSemantics();

  SinkTasks(FactCollector facts) {
    this.facts = facts;
  }

  LibrarySemantics semantics() {
    return semantics;
  }

  void run(PlugIns.Task task, Interpreter interpreter) {
    facts.startExecution(Optional.empty());
    Site entry = task.entry();
    FlowFact flow = facts.flows().listener(entry, task.origin());
    flow.isPartOf(new Flow.PlugIn(Flow.PlugIn.Role.SINK_TASK, task.connectorNames()));
    flow.reaches(task.work().declaration().site());
    flow.state(
        Claim.Commit.AFTER_PROCESSING,
        entry,
        "Connect commits offsets after the task has flushed.");
    flow.state(
        Claim.Failure.REDELIVERED,
        entry,
        "A record that fails is delivered again, or stops the task.");
    facts
        .trace()
        .deliveredBy(
            new Delivery(
                entry,
                /* transactional= */ false,
                Delivery.Commit.ON_RETURN,
                /* ordersAcknowledgments= */ false,
                /* awaitsResult= */ false,
                Optional.empty(),
                Optional.empty(),
                Optional.of(JavaType.library(TaskSemantics.RECORD)),
                WORDING));
    PipelineFact pipeline = new PipelineFact(entry, Optional.empty(), List.of());
    pipeline.markOfGroup();
    facts.addPipeline(pipeline);
    semantics
        .seeksOf(() ->
            interpreter.runGuarded(
                task.work(),
                () -> live(task, pipeline, Execution.start(task.type(), interpreter.engine()))))
        .forEach(seek ->
            flow.leavesOpen(
                seek,
                "The task tells Connect where to read, and the sources do not show that this is after its last written record.",
                "Review that it stores these offsets together with the records."));
  }

  private void live(PlugIns.Task task, PipelineFact pipeline, Execution at) {
    AbstractValue self = at.engine().singleton(task.type(), at.state());
    PlugIns.implementation(task.type(), "start", 1, "Map")
        .ifPresent(start ->
            call(
                start,
                self,
                TaskConfigs.of(task, at).orElseGet(() -> AbstractValue.ofType(parameterOf(start))),
                at.atStartup()));
    PlugIns.implementation(task.type(), "open", 1, "Collection")
        .ifPresent(open -> prepare(open, self, at));
    ChangingFields.forget(at.state());
    Execution working = new Execution(at.state(), at.frame().inScope(pipeline), at.engine());
    MethodSymbol put = task.work();
    call(put, self, ListenerCalls.received(Optional.of(parameterOf(put)), at.state()), working);

    Optional<MethodSymbol> preCommit = PlugIns.implementation(task.type(), "preCommit", 1, "Map");
    Optional<MethodSymbol> flush =
        preCommit.or(() -> PlugIns.implementation(task.type(), "flush", 1, "Map"));
    boolean busy = semantics.isBusy(() -> flush.ifPresent(method -> commit(method, self, working)));
    Optional<Recording.Root> code =
        facts.trace().recording().roots().stream()
            .filter(root -> flush.isPresent() && root.method().equals(flush))
            .findFirst();
    facts.trace().handling().runsAs(new Handling.Task(code, preCommit.isPresent(), busy));
  }

  /**
   * Runs the task's flush or {@code preCommit}, and records a fault for each returned offset that
   * is a record's own. The worker commits what is returned, so that record comes again.
   */
  private void commit(MethodSymbol flush, AbstractValue self, Execution at) {
    AbstractValue offsets = call(flush, self, AbstractValue.ofType(parameterOf(flush)), at);
    LastOffsets.in(offsets, at.state(), flush.declaration().nameSite(), at.frame())
        .forEach(fault -> {
          facts.see(fault);
          facts
              .flows()
              .running()
              .orElseThrow()
              .leavesOpen(
                  fault.site(),
                  "The task commits the offset of its last record, which is then delivered again.",
                  "Return that offset plus one.",
                  "offset-not-incremented");
        });
  }

  private static void prepare(MethodSymbol method, AbstractValue self, Execution at) {
    call(method, self, AbstractValue.ofType(parameterOf(method)), at.atStartup());
  }

  /**
   * Returns the result of a method. One that is only seen to throw does not keep the next from
   * running.
   */
  @CanIgnoreReturnValue
  private static AbstractValue call(
      MethodSymbol method, AbstractValue self, AbstractValue argument, Execution at) {
    State state = at.state().fork();
    AbstractValue result =
        at.engine()
            .invoke(
                method,
                self,
                List.of(argument),
                state,
                at.frame(),
                method.declaration().nameSite());
    if (state.isReachable()) {
      at.state().become(state);
    }
    return result;
  }

  private static JavaType parameterOf(MethodSymbol method) {
    return method.owner().resolve(method.declaration().parameters().get(0).type());
  }
}
