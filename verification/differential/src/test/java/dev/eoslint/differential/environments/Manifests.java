package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The Kubernetes objects of a plan, and their parts.
 *
 * @param name that of the Deployment, with which the other names start
 */
record Manifests(Plan plan, String name) {

  String configMapName() {
    return name + "-env";
  }

  String secretName() {
    return name + "-secrets";
  }

  String filesName() {
    return name + "-config";
  }

  Map<String, Object> deployment(Layer layer) {
    List<Object> env = references(layer);
    env.addAll(variables(layer.variables()));
    Map<String, Object> container =
        map(
            "name",
            name,
            "image",
            image() + ":1.4.0",
            "args",
            layer.args(),
            "env",
            env,
            "envFrom",
            envFrom(),
            "volumeMounts",
            volumeMounts());
    Map<String, Object> labels = map("app", name);
    Map<String, Object> pod = map("containers", List.of(container), "volumes", volumes());
    Map<String, Object> template = map("metadata", map("labels", labels), "spec", pod);
    return withSpec(
        map("replicas", 2, "selector", map("matchLabels", labels), "template", template));
  }

  Map<String, Object> withSpec(Map<String, Object> spec) {
    return map(
        "apiVersion", "apps/v1", "kind", "Deployment", "metadata", map("name", name), "spec", spec);
  }

  String image() {
    return "registry.example.com/acme/" + plan.name;
  }

  static Map<String, Object> podName() {
    return map("name", "POD_NAME", "valueFrom", map("fieldRef", map("fieldPath", "metadata.name")));
  }

  static List<Map<String, Object>> variables(Map<String, String> variables) {
    return variables.entrySet().stream()
        .map(each -> map("name", each.getKey(), "value", each.getValue()))
        .toList();
  }

  /** The variables with a valueFrom. Those whose key the layer lacks are optional. */
  List<Object> references(Layer layer) {
    List<Object> env = new ArrayList<>();
    env.add(podName());
    if (plan.refersToKeys) {
      for (String key : plan.union().configMap().keySet()) {
        env.add(reference("configMapKeyRef", configMapName(), key, layer.configMap()));
      }
      for (String key : plan.union().secret().keySet()) {
        env.add(reference("secretKeyRef", secretName(), key, layer.secret()));
      }
    }
    return env;
  }

  private static Object reference(
      String kind, String source, String key, Map<String, String> present) {
    Map<String, Object> reference = map("name", source, "key", key);
    if (!present.containsKey(key)) {
      reference.put("optional", true);
    }
    return map("name", key, "valueFrom", map(kind, reference));
  }

  List<Object> envFrom() {
    if (plan.refersToKeys) {
      return List.of();
    }
    Object configMap = map("configMapRef", map("name", configMapName()));
    Object secret = map("secretRef", map("name", secretName()));
    return plan.base.secret().isEmpty() ? List.of(configMap) : List.of(configMap, secret);
  }

  List<Map<String, Object>> volumeMounts() {
    return plan.mount.stream()
        .map(mount ->
            mount.subPath()
                ? map("name", "config", "mountPath", mount.path(), "subPath", mount.file())
                : map("name", "config", "mountPath", mount.folder()))
        .toList();
  }

  List<Map<String, Object>> volumes() {
    return plan.mount.stream()
        .map(mount ->
            mount.secret()
                ? map("name", "config", "secret", map("secretName", filesName()))
                : map("name", "config", "configMap", map("name", filesName())))
        .toList();
  }

  /** A ConfigMap or a Secret. */
  Map<String, Object> store(String kind, String storeName, Map<String, String> entries) {
    boolean secret = kind.equals("Secret");
    Map<String, String> data = new LinkedHashMap<>(entries);
    if (secret && plan.encodesSecrets) {
      data.replaceAll(
          (key, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }
    String field = secret && !plan.encodesSecrets ? "stringData" : "data";
    return map("apiVersion", "v1", "kind", kind, "metadata", map("name", storeName), field, data);
  }

  Map<String, Object> fileStore(Mount mount, Layer layer) {
    String text = Documents.settingsFile(mount.file(), layer.file());
    return store(mount.kind(), filesName(), Map.of(mount.file(), text));
  }
}
