package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A Compose file, and one for each environment that is merged with it or extends it. A layer's
 * ConfigMap and Secret become env files.
 */
final class ComposeFiles {
  private final Plan plan;
  private final Choices choices;
  private final Map<String, String> files = new TreeMap<>();

  ComposeFiles(Plan plan, Choices choices) {
    this.plan = plan;
    this.choices = choices;
  }

  Deployment deployment() {
    boolean extending = choices.has("extends", 30);
    Map<String, Object> base = service("common", plan.base);
    base.put("image", "acme/" + plan.name);
    base.put("deploy", Map.of("replicas", 2));
    write("compose.yaml", base);
    Map<String, Renderer> renderers = new TreeMap<>();
    plan.environments.forEach((name, layer) -> {
      String file = "compose." + name + ".yaml";
      Map<String, Object> service = service(name, layer);
      service.put("restart", "always");
      if (extending) {
        service.put("extends", Map.of("file", "compose.yaml", "service", plan.name));
      }
      write(file, service);
      String options = (extending ? "" : "-f compose.yaml ") + "-f " + file;
      files.merge(
          "Makefile", "%s:\n\tdocker compose %s up -d\n".formatted(name, options), String::concat);
      renderers.put(name, new ComposeRenderer(options));
    });
    return new Deployment(files, renderers);
  }

  private Map<String, Object> service(String name, Layer layer) {
    Map<String, Object> service = new LinkedHashMap<>();
    if (!layer.variables().isEmpty()) {
      Map<String, String> variables = escaped(layer.variables());
      service.put("environment", choices.chance(50) ? variables : Documents.assignments(variables));
    }
    List<String> envFiles = new ArrayList<>();
    addEnvFile(name + ".env", layer.configMap(), envFiles);
    addEnvFile(name + "-secret.env", layer.secret(), envFiles);
    if (!envFiles.isEmpty()) {
      service.put("env_file", envFiles);
    }
    if (!layer.arguments().isEmpty()) {
      // A command replaces that of the base, so a team has to repeat its arguments.
      List<String> arguments =
          (choices.chance(70) ? layer.over(plan.base) : layer)
              .args().stream().map(ComposeFiles::escaped).toList();
      service.put("command", arguments);
    }
    return service;
  }

  private void addEnvFile(String file, Map<String, String> variables, List<String> names) {
    if (!variables.isEmpty()) {
      Map<String, String> written = new LinkedHashMap<>(variables);
      written.replaceAll((name, value) -> choices.chance(50) ? "'" + value + "'" : escaped(value));
      files.put(file, String.join("\n", Documents.assignments(written)) + "\n");
      names.add(file);
    }
  }

  private void write(String file, Map<String, Object> service) {
    files.put(file, yaml(Map.of("services", Map.of(plan.name, service))));
  }

  private static Map<String, String> escaped(Map<String, String> variables) {
    Map<String, String> escaped = new LinkedHashMap<>(variables);
    escaped.replaceAll((name, value) -> escaped(value));
    return escaped;
  }

  private static String escaped(String text) {
    return text.replace("$", "$$");
  }
}
