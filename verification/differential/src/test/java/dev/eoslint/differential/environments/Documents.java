package dev.eoslint.differential.environments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes YAML and properties in a fixed order, so that a seed always gives the same files. */
final class Documents {
  private Documents() {}

  /** Takes keys and values in turn. Empty lists and maps are left out, as an author would. */
  static Map<String, Object> map(Object... pairs) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      Object value = pairs[i + 1];
      if (!value.equals(List.of()) && !value.equals(Map.of())) {
        map.put((String) pairs[i], value);
      }
    }
    return map;
  }

  static String yaml(Object document) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setSplitLines(false);
    options.setDereferenceAliases(true);
    return new Yaml(options).dump(document);
  }

  static List<String> assignments(Map<String, String> settings) {
    return settings.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
  }

  static String properties(Map<String, String> settings) {
    return String.join("\n", assignments(settings)) + "\n";
  }

  /** Writes settings in the format that the name of their file asks for. */
  static String settingsFile(String name, Map<String, String> settings) {
    return name.endsWith(".properties") ? properties(settings) : yaml(nested(settings));
  }

  /** Nests dotted keys. Kafka's own keys, below {@code properties}, keep their dots. */
  static Map<String, Object> nested(Map<String, String> settings) {
    Map<String, Object> tree = new LinkedHashMap<>();
    Map<String, Map<String, String>> branches = new LinkedHashMap<>();
    settings.forEach((key, value) -> {
      String[] parts = key.split("\\.", 2);
      if (parts.length == 1) {
        tree.put(key, scalar(value));
      } else {
        branches.computeIfAbsent(parts[0], _ -> new LinkedHashMap<>()).put(parts[1], value);
      }
    });
    branches.forEach(
        (key, branch) -> tree.put(key, key.equals("properties") ? branch : nested(branch)));
    return tree;
  }

  /** Authors seldom quote a boolean, and Helm takes an unquoted false for empty. */
  static Object scalar(String text) {
    return text.equals("true") || text.equals("false") ? Boolean.valueOf(text) : text;
  }

  static void write(Path folder, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
  }
}
