package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;
import static dev.eoslint.differential.environments.Documents.yaml;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Deploys a plan with Kustomize: a base, and an overlay for each environment. */
final class Overlays {
  private final Plan plan;
  private final Choices choices;
  private final Manifests manifests;
  private final String root;
  private final String stores;
  private final Map<String, String> files = new TreeMap<>();

  Overlays(Plan plan, Choices choices) {
    this.plan = plan;
    this.choices = choices;
    manifests = new Manifests(plan, plan.name);
    root = choices.oneOf("k8s/", "deploy/kustomize/", "kustomize/");
    stores = choices.feature("stores", "literals 4, envs 3, resources 3");
  }

  Deployment deployment() {
    Kustomization base = new Kustomization(root + "base", "Kustomization");
    base.add("resources", base.file("deployment.yaml", yaml(manifests.deployment(plan.base))));
    addStores(base, plan.base, "create");
    files.putAll(base.files());

    String parent = root + choices.oneOf("overlays/", "overlays/", "envs/");
    boolean prefixed = choices.has("namePrefix", 25);
    Map<String, Renderer> renderers = new TreeMap<>();
    plan.environments.forEach((name, layer) -> {
      Kustomization overlay = new Kustomization(parent + name, "Kustomization");
      overlay.set("namespace", "shop-" + name);
      if (prefixed) {
        overlay.set("namePrefix", name + "-");
      }
      overlay.add("resources", "../../base");
      overlay.add("images", map("name", manifests.image(), "newTag", "1.4.2"));
      addPatch(overlay, layer, "components/tuning-" + (renderers.size() + 1));
      addStores(
          overlay,
          layer,
          !stores.equals("resources") && choices.has("replace", 25) ? "replace" : "merge");
      files.putAll(overlay.files());
      renderers.put(name, Renderer.running("kustomize", "build", parent + name));
    });
    return new Deployment(files, renderers);
  }

  private void addPatch(Kustomization overlay, Layer layer, String componentFolder) {
    if (layer.variables().isEmpty() && layer.arguments().isEmpty()) {
      return;
    }
    Patches patches = new Patches(manifests, choices);
    if (choices.has("component", 15)) {
      Kustomization component = new Kustomization(root + componentFolder, "Component");
      patches.add(component, layer);
      files.putAll(component.files());
      overlay.add("components", "../../" + componentFolder);
    } else {
      patches.add(overlay, layer);
    }
  }

  private void addStores(Kustomization target, Layer layer, String behavior) {
    Layer whole = layer.over(plan.base);
    // Who replaces a ConfigMap can forget keys of the base, unless the pod then fails to start.
    boolean repeatsBase = behavior.equals("replace") && (plan.refersToKeys || choices.chance(50));
    Layer written = repeatsBase ? whole : layer;
    addVariables(target, "ConfigMap", manifests.configMapName(), written.configMap(), behavior);
    addVariables(target, "Secret", manifests.secretName(), written.secret(), behavior);
    if (!layer.file().isEmpty()) {
      addFile(target, plan.mount.orElseThrow(), whole, behavior);
    }
  }

  private void addVariables(
      Kustomization target,
      String kind,
      String name,
      Map<String, String> entries,
      String behavior) {
    if (entries.isEmpty()) {
      return;
    }
    String stem = kind.toLowerCase(Locale.ROOT);
    switch (stores) {
      case "resources" -> addObject(target, stem, manifests.store(kind, name, entries), behavior);
      case "literals" ->
          addGenerator(
              target,
              kind,
              map("name", name, "literals", Documents.assignments(entries)),
              behavior);
      default -> {
        String file = target.file(stem + ".env", Documents.properties(entries));
        addGenerator(target, kind, map("name", name, "envs", List.of(file)), behavior);
      }
    }
  }

  private void addFile(Kustomization target, Mount mount, Layer layer, String behavior) {
    if (stores.equals("resources")) {
      addObject(target, "app-config", manifests.fileStore(mount, layer), behavior);
      return;
    }
    String text = Documents.settingsFile(mount.file(), layer.file());
    String source =
        choices.has("renamed-file", 20)
            ? mount.file() + "=" + target.file("cluster-" + mount.file(), text)
            : target.file(choices.oneOf("", "config/") + mount.file(), text);
    addGenerator(
        target,
        mount.kind(),
        map("name", manifests.filesName(), "files", List.of(source)),
        behavior);
  }

  private static void addObject(Kustomization target, String stem, Object object, String behavior) {
    String file = target.file(stem + ".yaml", yaml(object));
    if (behavior.equals("create")) {
      target.add("resources", file);
    } else {
      target.add("patches", map("path", file));
    }
  }

  private static void addGenerator(
      Kustomization target, String kind, Map<String, Object> generator, String behavior) {
    if (!behavior.equals("create")) {
      generator.put("behavior", behavior);
    }
    target.add(kind.equals("Secret") ? "secretGenerator" : "configMapGenerator", generator);
  }
}
