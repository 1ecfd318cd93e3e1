package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.yaml;

import java.util.Map;
import java.util.TreeMap;

/** A folder of complete manifests for each environment, as for {@code kubectl apply -f}. */
final class PlainManifests {
  private PlainManifests() {}

  static Deployment deployment(Plan plan, Choices choices) {
    String root = choices.oneOf("k8s/", "deploy/", "kubernetes/environments/");
    boolean oneFile = choices.has("one-manifest", 30);
    Map<String, String> files = new TreeMap<>();
    Map<String, Renderer> renderers = new TreeMap<>();
    plan.environments.forEach((name, layer) -> {
      Map<String, String> objects = objects(plan, layer.over(plan.base));
      String all = String.join("---\n", objects.values());
      Map<String, String> texts = oneFile ? Map.of(plan.name, all) : objects;
      texts.forEach((file, text) -> files.put(root + name + "/" + file + ".yaml", text));
      renderers.put(name, repository -> all);
    });
    return new Deployment(files, renderers);
  }

  private static Map<String, String> objects(Plan plan, Layer layer) {
    Manifests manifests = new Manifests(plan, plan.name);
    Map<String, String> objects = new TreeMap<>();
    objects.put("deployment", yaml(manifests.deployment(layer)));
    objects.put(
        "configmap",
        yaml(manifests.store("ConfigMap", manifests.configMapName(), layer.configMap())));
    if (!layer.secret().isEmpty()) {
      objects.put(
          "secret", yaml(manifests.store("Secret", manifests.secretName(), layer.secret())));
    }
    plan.mount.ifPresent(
        mount -> objects.put("app-config", yaml(manifests.fileStore(mount, layer))));
    return objects;
  }
}
