package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says what is open about a project's own source task. Whether it loses records depends on the
 * system that it reads, which the sources do not show.
 *
 * <p>Source: {@code AbstractWorkerSourceTask}, which stores the offset of each acknowledged record
 * and calls {@code commitRecord}.
 */
final class SourceTasks {
  private SourceTasks() {}

  /** Starts a task that has a producer of its own, whose id may hold the index of the task. */
  static void start(PlugIns.Task task, Interpreter interpreter, FactCollector facts) {
    if (task.type().project().filesContaining("initTransactions").isEmpty()) {
      return;
    }
    PlugIns.implementation(task.type(), "start", 1, "Map")
        .ifPresent(start -> {
          facts.startExecution(Optional.empty());
          interpreter.runGuarded(
              start,
              () ->
                  start(
                      task, start, Execution.start(task.type(), interpreter.engine()).atStartup()));
        });
  }

  private static void start(PlugIns.Task task, MethodSymbol start, Execution at) {
    TaskConfigs.of(task, at)
        .ifPresent(settings ->
            at.engine()
                .invoke(
                    start,
                    at.engine().singleton(task.type(), at.state()),
                    List.of(settings),
                    at.state(),
                    at.frame(),
                    start.declaration().nameSite()));
  }

  static void report(PlugIns.Task task, FactCollector facts) {
    String name = task.type().displayName();
    boolean acknowledges =
        callbacksOf(task.type())
            .flatMap(method -> method.declaration().body().stream())
            .anyMatch(body -> !body.statements().isEmpty());
    String reason =
        acknowledges
            ? "It was not checked that the source task '%s' acknowledges only records that Kafka has."
                .formatted(name)
            : "It was not checked that the source task '%s' resumes from the offsets of its records."
                .formatted(name);
    String remedy =
        acknowledges
            ? "Review that it releases data only for the records that commitRecord() was given; then exclude the file."
            : "Review that each record has an offset, and that the task starts at the one in offsetStorageReader(); then exclude the file.";
    facts.addGap(
        new CoverageGap(task.entry(), CoverageGap.Kind.UNSUPPORTED_FRAMEWORK, reason, remedy));
    FlowFact flow = facts.flows().add(task.entry(), task.origin());
    flow.isPartOf(new Flow.PlugIn(Flow.PlugIn.Role.SOURCE_TASK, task.connectorNames()));
    flow.reaches(task.work().declaration().site());
    flow.leavesOpen(task.entry(), reason, remedy);
    EarlyRelease.of(task, callbacksOf(task.type())).ifPresent(facts::addHazard);
  }

  private static Stream<MethodSymbol> callbacksOf(TypeSymbol task) {
    return Stream.of(
            task.methods("commit", 0),
            task.methods("commitRecord", 1),
            task.methods("commitRecord", 2))
        .flatMap(methods -> methods.stream());
  }
}
