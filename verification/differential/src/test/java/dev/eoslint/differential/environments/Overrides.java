package dev.eoslint.differential.environments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Hands properties to a container in the ways that teams do, other than in a file. */
record Overrides(Plan plan, Choices choices) {

  void property(Layer layer, String key, String value) {
    switch (choices.feature("by", "variable 15, args 2, tool-options 2, json 1")) {
      case "args" -> layer.arguments().put(key, respelled(value));
      case "tool-options" -> {
        String name = "JAVA_TOOL_OPTIONS";
        String others =
            current(layer, name, "-XX:MaxRAMPercentage=75")
                .replaceFirst(" -D" + Pattern.quote(key) + "=\\S*", "");
        layer.variables().put(name, others + " -D" + key + "=" + respelled(value));
      }
      case "json" -> json(layer, key, value);
      default ->
          variable(
              layer, key.toUpperCase(Locale.ROOT).replace('.', '_').replace("-", plan.dash), value);
    }
  }

  void variable(Layer layer, String name, String value) {
    String place = choices.feature("in", "env 11, ConfigMap 8, Secret 1");
    boolean staysInline = plan.refersToKeys && plan.union().variables().containsKey(name);
    if (staysInline || (place.equals("env") && !isReferredTo(name))) {
      layer.variables().put(name, respelled(value));
    } else {
      boolean secret =
          isReferredTo(name) ? plan.union().secret().containsKey(name) : place.equals("Secret");
      // The kubelet expands nothing in these, which some teams do not know.
      (secret ? layer.secret() : layer.configMap())
          .put(name, choices.chance(30) ? respelled(value) : value);
    }
  }

  /** Kubernetes refuses a variable with both a value and a reference, so each keeps one source. */
  private boolean isReferredTo(String name) {
    Layer all = plan.union();
    return plan.refersToKeys
        && (all.configMap().containsKey(name) || all.secret().containsKey(name));
  }

  private void json(Layer layer, String key, String value) {
    String name = "SPRING_APPLICATION_JSON";
    Map<String, String> setting = Map.of(key, value);
    ObjectMapper mapper = new ObjectMapper();
    JsonNode added = mapper.valueToTree(plan.nestsJson ? Documents.nested(setting) : setting);
    try {
      JsonNode others = mapper.readTree(current(layer, name, "{}"));
      JsonNode all = mapper.readerForUpdating(others).readValue(added);
      layer.variables().put(name, all.toString());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private String current(Layer layer, String name, String otherwise) {
    return layer.over(plan.base).variables().getOrDefault(name, otherwise);
  }

  /** Returns a value with its reference in one of the spellings that teams try, right or wrong. */
  private String respelled(String value) {
    if (!value.contains("${POD_NAME}") && !value.contains("${HOSTNAME}")) {
      return value;
    }
    String spelling =
        switch (choices.feature("reference", "parentheses 3, braces 2, bare 1")) {
          case "parentheses" -> "\\$($1)";
          case "bare" -> "\\$$1";
          default -> "$0";
        };
    return value.replaceAll("\\$\\{(POD_NAME|HOSTNAME)}", spelling);
  }
}
