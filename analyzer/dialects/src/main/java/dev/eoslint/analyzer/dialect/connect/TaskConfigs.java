package dev.eoslint.analyzer.dialect.connect;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that a connector of the project hands to its tasks, such as their index.
 *
 * <p>Source: {@code Connector.taskConfigs}, whose results a worker passes to {@code Task.start}.
 */
final class TaskConfigs {
  private TaskConfigs() {}

  /** Runs the only connector of {@code task}, and returns the settings of any of its tasks. */
  static Optional<AbstractValue> of(PlugIns.Task task, Execution at) {
    if (task.connectors().size() != 1) {
      return Optional.empty();
    }
    TypeSymbol connector = task.connectors().get(0);
    Execution trial = new Execution(at.state().fork(), at.frame(), at.engine()).atStartup();
    AbstractValue self = at.engine().singleton(connector, trial.state());
    PlugIns.implementation(connector, "start", 1, "Map")
        .ifPresent(start -> run(start, self, trial));
    return PlugIns.implementation(connector, "taskConfigs", 1, "int")
        .filter(any -> trial.state().isReachable())
        .map(method -> run(method, self, trial))
        .filter(lists -> areKnown(lists, trial.state()))
        .map(lists -> commonParts(lists, trial.state()))
        .filter(settings -> !settings.entries().isEmpty())
        .map(at.state()::reference);
  }

  @CanIgnoreReturnValue
  private static AbstractValue run(MethodSymbol method, AbstractValue self, Execution at) {
    return at.engine()
        .invoke(
            method,
            self,
            at.engine().parameters(method, at.state(), at.frame()),
            at.state(),
            at.frame(),
            method.declaration().nameSite());
  }

  /** Each path may return another list. With null, no task starts. */
  private static boolean areKnown(AbstractValue lists, State state) {
    return lists.alternatives().stream()
        .allMatch(list ->
            list instanceof AbstractValue.Null
                || state.object(list, HeapObject.Sequence.class).isPresent());
  }

  /** Keeps the entries that all tasks have, and that owe nothing to the connector's settings. */
  private static ConfigMap commonParts(AbstractValue lists, State state) {
    List<ConfigMap> maps =
        state.objects(lists, HeapObject.Sequence.class).stream()
            .flatMap(tasks -> tasks.elements().stream())
            .flatMap(each -> each.alternatives().stream())
            .map(each -> state.object(each, ConfigMap.class).orElseGet(ConfigMap::empty))
            .toList();
    ConfigMap common = ConfigMap.empty().incomplete();
    if (maps.isEmpty()) {
      return common;
    }
    for (Map.Entry<String, ConfigMap.Entry> first : maps.get(0).entries().entrySet()) {
      Value value = Value.oneOf(maps.stream().map(map -> valueIn(map, first.getKey())).toList());
      if (Provenance.isComputedAlike(value)) {
        common = common.with(first.getKey(), AbstractValue.of(value), first.getValue().site());
      }
    }
    return common;
  }

  private static Value valueIn(ConfigMap settings, String key) {
    return Optional.ofNullable(settings.entries().get(key))
        .filter(entry -> !entry.conditional())
        .map(entry -> entry.value().asValue())
        .orElseGet(Value::unknown);
  }
}
