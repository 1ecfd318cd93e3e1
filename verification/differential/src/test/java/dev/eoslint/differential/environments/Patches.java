package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;
import static dev.eoslint.differential.environments.Documents.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the patch with which an overlay changes the container. */
record Patches(Manifests manifests, Choices choices) {
  private static final String CONTAINER = "/spec/template/spec/containers/0";

  void add(Kustomization target, Layer layer) {
    String form =
        choices.feature(
            "patch", "merge 9, inline-merge 2, old-merge 3, inline-json 4, json 1, old-json 1");
    boolean json = form.endsWith("json");
    String text = yaml(json ? operations(layer) : strategicMerge(layer));
    if (form.equals("old-merge")) {
      target.add("patchesStrategicMerge", target.file("deployment.yaml", text));
      return;
    }
    Map<String, Object> entry =
        form.startsWith("inline")
            ? map("patch", text)
            : map("path", target.file("deployment-patch.yaml", text));
    if (json) {
      entry.put(
          "target",
          map("group", "apps", "version", "v1", "kind", "Deployment", "name", manifests.name()));
    }
    target.add(form.equals("old-json") ? "patchesJson6902" : "patches", entry);
  }

  private Object strategicMerge(Layer layer) {
    List<Object> env = new ArrayList<>(Manifests.variables(layer.variables()));
    // Kustomize puts a patch's variables first, where they cannot see those of the base.
    if (layer.variables().values().stream().anyMatch(value -> value.contains("$(POD_NAME)"))
        && !choices.has("pod-name-only-in-base", 30)) {
      env.add(0, Manifests.podName());
    }
    Map<String, Object> container = map("name", manifests.name(), "args", args(layer), "env", env);
    Map<String, Object> pod = map("containers", List.of(container));
    return manifests.withSpec(map("replicas", 3, "template", map("spec", pod)));
  }

  private Object operations(Layer layer) {
    Layer base = manifests.plan().base;
    List<String> inBase = List.copyOf(base.variables().keySet());
    List<Object> operations = new ArrayList<>();
    operations.add(map("op", "replace", "path", "/spec/replicas", "value", 3));
    layer
        .variables()
        .forEach((name, value) -> {
          if (inBase.contains(name)) {
            int index = manifests.references(base).size() + inBase.indexOf(name);
            operations.add(operation("replace", "/env/" + index + "/value", value));
          } else {
            operations.add(operation("add", "/env/-", map("name", name, "value", value)));
          }
        });
    if (!layer.arguments().isEmpty()) {
      operations.add(operation("add", "/args", args(layer)));
    }
    return operations;
  }

  private static Object operation(String op, String path, Object value) {
    return map("op", op, "path", CONTAINER + path, "value", value);
  }

  /** A patch replaces the whole list, so it repeats the arguments of the base. */
  private List<String> args(Layer layer) {
    return layer.arguments().isEmpty() ? List.of() : layer.over(manifests.plan().base).args();
  }
}
