package dev.eoslint.differential.environments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Starts a pod of the one Deployment in some manifests. It follows {@code makeEnvironmentVariables}
 * in Kubernetes' kubelet_pods.go, for the fields that the generator writes.
 */
final class Kubelet {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

  private final List<JsonNode> objects = new ArrayList<>();

  Kubelet(String manifests) {
    ObjectMapper mapper = new ObjectMapper();
    for (Object document : new Yaml().loadAll(manifests)) {
      objects.add(mapper.valueToTree(document));
    }
  }

  Pod start(String podName) {
    JsonNode spec = ofKind("Deployment").findFirst().orElseThrow().at("/spec/template/spec");
    JsonNode container = spec.at("/containers/0");
    Map<String, String> variables = variables(container, podName);
    List<String> args =
        container.path("args").valueStream().map(each -> expand(text(each), variables)).toList();
    // The container runtime adds this one, so $(HOSTNAME) is not expanded.
    variables.putIfAbsent("HOSTNAME", podName);
    return new Pod(variables, args, files(spec, container));
  }

  private Map<String, String> variables(JsonNode container, String podName) {
    Map<String, String> variables = new TreeMap<>();
    for (JsonNode source : container.path("envFrom")) {
      variables.putAll(
          source.has("secretRef")
              ? entries("Secret", source.at("/secretRef/name"))
              : entries("ConfigMap", source.at("/configMapRef/name")));
    }
    for (JsonNode variable : container.path("env")) {
      String name = text(variable.path("name"));
      if (variable.has("value") == variable.has("valueFrom")) {
        throw new IllegalArgumentException("Needs either a value or a reference: " + variable);
      }
      if (variable.has("value")) {
        variables.put(name, expand(text(variable.get("value")), variables));
      } else {
        referenced(variable.get("valueFrom"), podName)
            .ifPresent(value -> variables.put(name, value));
      }
    }
    return variables;
  }

  private Optional<String> referenced(JsonNode source, String podName) {
    if (source.at("/fieldRef/fieldPath").asText().equals("metadata.name")) {
      return Optional.of(podName);
    }
    boolean secret = source.has("secretKeyRef");
    JsonNode reference = source.required(secret ? "secretKeyRef" : "configMapKeyRef");
    String value =
        entries(secret ? "Secret" : "ConfigMap", reference.path("name"))
            .get(text(reference.path("key")));
    if (value == null && !reference.path("optional").asBoolean()) {
      throw new IllegalArgumentException("There is no key for " + reference);
    }
    return Optional.ofNullable(value);
  }

  private static String expand(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(
                match.group(1) == null
                    ? "$"
                    : variables.getOrDefault(match.group(1), match.group())));
  }

  private Map<String, String> files(JsonNode spec, JsonNode container) {
    Map<String, String> files = new TreeMap<>();
    for (JsonNode mount : container.path("volumeMounts")) {
      JsonNode volume =
          spec.path("volumes")
              .valueStream()
              .filter(each -> each.path("name").equals(mount.path("name")))
              .findFirst()
              .orElseThrow();
      Map<String, String> entries =
          volume.has("secret")
              ? entries("Secret", volume.at("/secret/secretName"))
              : entries("ConfigMap", volume.at("/configMap/name"));
      String path = text(mount.path("mountPath")).substring(1);
      if (mount.has("subPath")) {
        files.put(path, entries.get(text(mount.get("subPath"))));
      } else {
        entries.forEach((name, text) -> files.put(path + "/" + name, text));
      }
    }
    return files;
  }

  private Map<String, String> entries(String kind, JsonNode name) {
    JsonNode store =
        ofKind(kind)
            .filter(each -> each.at("/metadata/name").equals(name))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("There is no " + kind + " " + name));
    Map<String, String> entries = new TreeMap<>();
    store.path("data").forEachEntry((key, value) -> entries.put(key, text(value)));
    if (kind.equals("Secret")) {
      // Kustomize breaks long values into lines.
      entries.replaceAll((key, value) ->
          new String(Base64.getMimeDecoder().decode(value), StandardCharsets.UTF_8));
      store.path("stringData").forEachEntry((key, value) -> entries.put(key, text(value)));
    }
    return entries;
  }

  private Stream<JsonNode> ofKind(String kind) {
    return objects.stream().filter(each -> each.path("kind").asText().equals(kind));
  }

  /** The API server refuses a boolean or a number where it expects a string. */
  private static String text(JsonNode node) {
    if (!node.isTextual()) {
      throw new IllegalArgumentException("Not a string: " + node);
    }
    return node.asText();
  }
}
