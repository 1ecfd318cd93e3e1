package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;
import static dev.eoslint.differential.environments.Documents.yaml;

import java.util.List;
import java.util.stream.Stream;

/** The template of a chart's Deployment. */
record ChartContainer(Manifests manifests, ChartValues values, Choices choices) {

  String template() {
    values.defaults.put("replicaCount", 2);
    values.defaults.put("image", map("repository", manifests.image(), "tag", ""));
    return """
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: FULLNAME
    spec:
      replicas: {{ .Values.replicaCount }}
      selector:
        matchLabels:
          {{- include "CHART.selectorLabels" . | nindent 6 }}
      template:
        metadata:
          labels:
            {{- include "CHART.selectorLabels" . | nindent 8 }}
        spec:
          containers:
            - name: {{ .Chart.Name }}
              image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
              env:
    """
        + (yaml(manifests.references(manifests.plan().base)) + prefixOfRelease() + variables())
            .indent(12)
        + (args()
                + field("envFrom", manifests.envFrom())
                + field("volumeMounts", manifests.volumeMounts()))
            .indent(10)
        + field("volumes", manifests.volumes()).indent(6);
  }

  private static String field(String name, List<?> entries) {
    return entries.isEmpty() ? "" : name + ":\n" + yaml(entries).indent(2);
  }

  private String prefixOfRelease() {
    Layer all = manifests.plan().union();
    boolean supplied =
        Stream.of(all.variables(), all.configMap(), all.secret())
            .flatMap(each -> each.keySet().stream())
            .anyMatch(name -> name.endsWith("PREFIX"));
    if (supplied || !choices.has("prefix-of-release", 25)) {
      return "";
    }
    return """
    - name: SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX
      value: "%s-%s-"
    """
        .formatted(
            choices.oneOf("FULLNAME", "{{ .Release.Name }}"), choices.oneOf("tx", "$(POD_NAME)"));
  }

  private String variables() {
    String form = choices.feature("env", "named 7, range-map 6, toYaml 5, range-list 2");
    if (form.equals("named")) {
      String value = choices.oneOf("{{ VALUE | quote }}", "{{ VALUE | quote }}", "'{{ VALUE }}'");
      return values.named("app", Layer::variables, "- name: KEY\n  value: " + value);
    }
    if (form.equals("range-map")) {
      values.putMap("env", Layer::variables);
      return """
      {{- range $name, $value := .Values.env }}
      - name: {{ $name }}
        value: {{ $value | quote }}
      {{- end }}
      """;
    }
    values.putList("extraEnv", layer -> Manifests.variables(layer.variables()));
    if (form.equals("toYaml")) {
      return """
      {{- with .Values.extraEnv }}
      {{- toYaml . | nindent 12 }}
      {{- end }}
      """;
    }
    return """
    {{- range .Values.extraEnv }}
    - name: {{ .name }}
      value: {{ .value | quote }}
    {{- end }}
    """;
  }

  private String args() {
    if (manifests.plan().union().arguments().isEmpty()) {
      return "";
    }
    values.putList("args", Layer::args);
    return """
    {{- if .Values.args }}
    args:
      {{- toYaml .Values.args | nindent 12 }}
    {{- end }}
    """;
  }
}
