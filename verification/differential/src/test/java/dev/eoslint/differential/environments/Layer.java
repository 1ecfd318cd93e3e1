package dev.eoslint.differential.environments;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a deployment supplies to all environments, or adds for one. The generator fills it.
 *
 * @param variables those that the container itself lists
 * @param file the settings of the mounted file
 */
record Layer(
    Map<String, String> variables,
    Map<String, String> configMap,
    Map<String, String> secret,
    Map<String, String> arguments,
    Map<String, String> file) {

  Layer() {
    this(
        new LinkedHashMap<>(),
        new LinkedHashMap<>(),
        new LinkedHashMap<>(),
        new LinkedHashMap<>(),
        new LinkedHashMap<>());
  }

  Layer over(Layer base) {
    Layer merged = new Layer();
    for (Layer each : List.of(base, this)) {
      merged.variables.putAll(each.variables);
      merged.configMap.putAll(each.configMap);
      merged.secret.putAll(each.secret);
      merged.arguments.putAll(each.arguments);
      merged.file.putAll(each.file);
    }
    return merged;
  }

  List<String> args() {
    return Documents.assignments(arguments).stream().map(each -> "--" + each).toList();
  }
}
