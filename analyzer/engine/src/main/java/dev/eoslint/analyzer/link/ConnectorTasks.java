package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Flow.PlugIn;
import dev.eoslint.analyzer.model.Flow.PlugIn.Role;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives each connector of Kafka Connect the grounds of the project's own tasks for it. The two are
 * often in different modules.
 */
final class ConnectorTasks {
  private ConnectorTasks() {}

  /** A sink task that no connector runs stays a flow of its own. A source task is a gap anyway. */
  static List<Flow> join(List<Flow> flows) {
    List<Flow> connectors = flows.stream().filter(flow -> is(Role.CONFIGURATION, flow)).toList();
    List<Flow> tasks =
        flows.stream()
            .filter(flow -> is(Role.SINK_TASK, flow) || is(Role.SOURCE_TASK, flow))
            .toList();
    return flows.stream()
        .filter(flow -> !is(Role.SOURCE_TASK, flow))
        .filter(flow ->
            !is(Role.SINK_TASK, flow) || connectors.stream().noneMatch(each -> runs(each, flow)))
        .flatMap(flow -> is(Role.CONFIGURATION, flow) ? withTasks(flow, tasks) : Stream.of(flow))
        .toList();
  }

  private static boolean is(Role role, Flow flow) {
    return flow.plugIn().filter(part -> part.role() == role).isPresent();
  }

  private static boolean runs(Flow connector, Flow task) {
    return classesOf(connector)
        .anyMatch(written -> classesOf(task).anyMatch(type -> names(written, type)));
  }

  private static Stream<String> classesOf(Flow flow) {
    return flow.plugIn().map(PlugIn::connectorClasses).orElse(List.of()).stream();
  }

  /** Connect takes a class's simple name, with or without the suffix, as its alias. */
  private static boolean names(String written, String type) {
    String simple = Words.afterLastDot(type);
    return type.equals(written.replace('$', '.'))
        || simple.equals(written)
        || simple.equals(written + "Connector");
  }

  private static Stream<Flow> withTasks(Flow connector, List<Flow> tasks) {
    List<Flow> own = tasks.stream().filter(task -> runs(connector, task)).toList();
    return own.isEmpty() ? Stream.of(connector) : own.stream().map(task -> joined(connector, task));
  }

  /** The code replaces the guess at what a connector writes, but not what its settings say. */
  private static Flow joined(Flow connector, Flow task) {
    List<Flow.SideEffect> stated =
        connector.effects().stream()
            .filter(side -> side.effect().repetition() != Effect.Repetition.UNDECIDED)
            .toList();
    return new Flow(
        connector.entry(),
        connector.origin(),
        connector.module(),
        connector.consumer(),
        connector.inputs(),
        connector.claims(),
        both(connector.outputs(), task.outputs()),
        both(stated, task.effects()),
        connector.grounds().and(task.grounds()),
        connector.unseenWork().and(task.unseenWork()),
        task.transactionPerRecord(),
        both(connector.reached(), task.reached()),
        connector.plugIn(),
        task.review(),
        task.retries(),
        task.fixContext());
  }

  private static <T> List<T> both(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
