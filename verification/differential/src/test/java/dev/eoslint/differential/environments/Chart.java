package dev.eoslint.differential.environments;

import static dev.eoslint.differential.environments.Documents.map;
import static dev.eoslint.differential.environments.Documents.yaml;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/** Deploys a plan with Helm. Its templates say FULLNAME and CHART until they are written. */
final class Chart {
  private static final String HELPERS =
      """
      {{/* Kubernetes allows 63 characters in a name. */}}
      {{- define "CHART.fullname" -}}
      {{- if .Values.fullnameOverride }}
      {{- .Values.fullnameOverride }}
      {{- else }}
      {{- $chart := default .Chart.Name .Values.nameOverride }}
      {{- if contains $chart .Release.Name }}
      {{- .Release.Name }}
      {{- else }}
      {{- printf "%s-%s" .Release.Name $chart | trunc 63 | trimSuffix "-" }}
      {{- end }}
      {{- end }}
      {{- end }}

      {{- define "CHART.selectorLabels" -}}
      app: {{ .Chart.Name }}
      release: {{ .Release.Name }}
      {{- end }}
      """;

  private final Plan plan;
  private final Choices choices;
  private final Manifests manifests;
  private final ChartValues values;
  private final String folder;
  private final String fullName;
  private final Map<String, String> files = new TreeMap<>();

  Chart(Plan plan, Choices choices) {
    this.plan = plan;
    this.choices = choices;
    manifests = new Manifests(plan, "FULLNAME");
    values = new ChartValues(plan, choices);
    folder = choices.oneOf("helm/" + plan.name, "charts/" + plan.name, "deploy/chart") + "/";
    fullName =
        choices.has("fullname", 70)
            ? "{{ include \"CHART.fullname\" . }}"
            : choices.oneOf("{{ .Release.Name }}", "{{ .Chart.Name }}");
  }

  Deployment deployment() {
    files.put(
        folder + "Chart.yaml",
        yaml(
            map("apiVersion", "v2", "name", plan.name, "version", "0.3.0", "appVersion", "1.4.0")));
    addTemplate("_helpers.tpl", HELPERS);
    addTemplate("deployment.yaml", new ChartContainer(manifests, values, choices).template());
    addStore("configmap.yaml", "ConfigMap", manifests.configMapName(), "data", configMap());
    if (!plan.base.secret().isEmpty()) {
      values.putMap("secrets", Layer::secret);
      String entries = range("secrets", plan.encodesSecrets ? "b64enc | quote" : "quote");
      addStore(
          "secret.yaml",
          "Secret",
          manifests.secretName(),
          plan.encodesSecrets ? "data" : "stringData",
          entries);
    }
    plan.mount.ifPresent(this::addMountedFile);
    files.put(folder + "values.yaml", yaml(values.defaults));

    String pattern =
        choices.feature(
            "values",
            "values-ENV 10, values.ENV 2, ENV-values 1, values/ENV 2, environments/ENV 2, ../values-ENV 2, ../envs/ENV/values 1");
    Map<String, Renderer> renderers = new TreeMap<>();
    for (String name : plan.environments.keySet()) {
      String file = URI.create(folder).resolve(pattern.replace("ENV", name) + ".yaml").getPath();
      files.put(file, yaml(values.of(name)));
      // No file tells the name of the release, so a text that is built from it cannot be known.
      renderers.put(
          name, Renderer.running("helm", "template", "blue", "./" + folder, "--values", file));
    }
    return new Deployment(files, renderers);
  }

  private String configMap() {
    String form = choices.feature("data", "named 2, range 2, toYaml 1");
    if (form.equals("named")) {
      return values.named("config", Layer::configMap, "KEY: {{ VALUE | quote }}");
    }
    values.putMap("config", Layer::configMap);
    return form.equals("range")
        ? range("config", "quote")
        : "{{- toYaml .Values.config | nindent 2 }}";
  }

  private static String range(String section, String functions) {
    return """
    {{- range $key, $value := .Values.%s }}
    {{ $key }}: {{ $value | %s }}
    {{- end }}
    """
        .formatted(section, functions);
  }

  private void addMountedFile(Mount mount) {
    String entry = mount.file() + ": |\n" + fileTemplate(mount.file()).indent(2);
    addStore(
        "app-config.yaml",
        mount.kind(),
        manifests.filesName(),
        mount.secret() ? "stringData" : "data",
        entry);
  }

  private String fileTemplate(String file) {
    boolean properties = file.endsWith(".properties");
    String form =
        choices.feature("file", "named 4, text 1, Files.Get 2" + (properties ? "" : ", toYaml 5"));
    if (form.equals("named")) {
      return values.named(
          "settings", Layer::file, properties ? "KEY={{ VALUE }}" : "KEY: {{ VALUE | quote }}");
    }
    if (form.equals("toYaml")) {
      values.putMap("application", layer -> Documents.nested(layer.file()));
      return "{{- toYaml .Values.application | nindent 4 }}";
    }
    boolean inValues = form.equals("text");
    putFile(values.defaults, "files/" + file, plan.base, inValues);
    plan.environments.forEach((name, layer) -> {
      if (!layer.file().isEmpty()) {
        putFile(values.of(name), "files/" + name + "/" + file, layer.over(plan.base), inValues);
      }
    });
    return "{{- " + (inValues ? "" : ".Files.Get ") + ".Values.configFile | nindent 4 }}";
  }

  private void putFile(Map<String, Object> target, String path, Layer layer, boolean inValues) {
    String text = Documents.settingsFile(path, layer.file());
    target.put("configFile", inValues ? text : path);
    if (!inValues) {
      files.put(folder + path, text);
    }
  }

  private void addStore(String file, String kind, String name, String field, String entries) {
    addTemplate(
        file, yaml(manifests.store(kind, name, Map.of())) + field + ":\n" + entries.indent(2));
  }

  private void addTemplate(String file, String text) {
    files.put(
        folder + "templates/" + file,
        text.replace("FULLNAME", fullName).replace("CHART", plan.name));
  }
}
