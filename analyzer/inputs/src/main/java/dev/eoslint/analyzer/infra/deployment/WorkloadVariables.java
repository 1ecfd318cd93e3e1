package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.FileKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Joins the variables of the containers in one environment.
 *
 * <p>A variable is {@link Value.PerInstance} if any of them takes it from its instance, and known
 * if all set it to the same text. A file for development proves no text; then, and wherever they
 * differ, it is {@link Value.External}: set, but nobody knows to what.
 */
final class WorkloadVariables {
  private static final String HOST_NAME = "HOSTNAME";

  private WorkloadVariables() {}

  static Map<String, Value> of(List<WorkloadContainer> containers, boolean inProduction) {
    Map<String, Value> variables =
        agreed(
            containers.stream()
                .map(container -> {
                  Map<String, Value> own = new HashMap<>();
                  // A fixed host name holds for as many containers as anybody starts from the
                  // file.
                  container
                      .variables()
                      .forEach((name, values) ->
                          own.put(
                              name,
                              inProduction || name.equals(HOST_NAME)
                                  ? agreed(name, values, true)
                                  : withoutProof(name, values)));
                  return own;
                })
                .toList());
    if (containers.size() > 1) {
      // Services with different host names are told apart by them.
      variables
          .entrySet()
          .removeIf(each -> each.getKey().equals(HOST_NAME) && each.getValue().text().isEmpty());
    }
    return variables;
  }

  /** Returns what containers set that only may run the application, without any text. */
  static Map<String, Value> unsure(List<WorkloadContainer> containers) {
    Map<String, Value> variables = new HashMap<>();
    containers.stream()
        .flatMap(container -> container.files().stream())
        .filter(file -> SpringEnvironment.reads(file.name()))
        .flatMap(file -> file.content().entries())
        .forEach(
            entry -> variables.put(entry.key(), Placeholders.parse(entry.value(), entry.site())));
    variables.putAll(of(containers, false));
    variables.remove(HOST_NAME);
    variables.replaceAll((name, value) ->
        value.hasPart(Value.PerInstance.class) || value.hasPart(Value.Random.class)
            ? value
            : unknown(name, value));
    return variables;
  }

  /** A committed {@code .env} file holds the service's own settings, so its text is the default. */
  static Value withoutProof(String name, List<Value> values) {
    Value value = agreed(name, values, true);
    if (value.text().isEmpty()) {
      return value;
    }
    return value.innermostOrigin().filter(site -> FileKind.DOTENV.isOf(site.file())).isPresent()
        ? new Value.External(name, Optional.of(value), value.origins())
        : new Value.External(name, Optional.empty(), value.origins(), value.text());
  }

  /** Returns what holds whichever of these sets of variables the application gets. */
  static Map<String, Value> agreed(List<Map<String, Value>> alternatives) {
    Map<String, List<Value>> byName = new HashMap<>();
    alternatives.forEach(each ->
        each.forEach(
            (name, value) -> byName.computeIfAbsent(name, first -> new ArrayList<>()).add(value)));
    Map<String, Value> agreed = new HashMap<>();
    byName.forEach((name, values) ->
        agreed.put(name, agreed(name, values, values.size() == alternatives.size())));
    return agreed;
  }

  private static Value agreed(String name, List<Value> values, boolean setByAll) {
    Value first = values.get(0);
    return values.stream()
        .filter(value -> value.hasPart(Value.PerInstance.class))
        .findFirst()
        .orElseGet(() ->
            setByAll && values.stream().allMatch(first::sameMeaning)
                ? first
                : unknown(name, first));
  }

  private static Value unknown(String name, Value value) {
    return new Value.External(name, Optional.empty(), value.origins());
  }
}
