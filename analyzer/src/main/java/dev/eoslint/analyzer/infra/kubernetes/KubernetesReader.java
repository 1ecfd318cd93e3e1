package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.infra.workload.ContainerVariables;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.InstanceCount;
import dev.eoslint.analyzer.infra.workload.InstanceVariables;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workload.Platform;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Deployment.Names;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads workloads out of Kubernetes manifests.
 *
 * <p>Known are the kinds that keep a number of equal pods running, what scales them
 * (HorizontalPodAutoscaler, the ScaledObject of KEDA, the {@code replicas} of Kustomize), and the
 * Service of Knative. A Job or CronJob ends, and {@code replicas} in resources of other systems,
 * such as those of Strimzi, count something else.
 */
public final class KubernetesReader {

  private static final Set<String> SCALED_KINDS = ApiTables.names("kubernetes-scaled-kinds");

  private static final List<String> POD_LABELS =
      List.of("app.kubernetes.io/name", "app", "k8s-app");

  private static final List<String> KNATIVE_SCALE =
      List.of(
          "autoscaling.knative.dev/max-scale",
          "autoscaling.knative.dev/maxScale",
          "autoscaling.knative.dev/min-scale",
          "autoscaling.knative.dev/minScale");

  private final Platform platform;
  private final String scope;
  private final Optional<String> chart;
  private final Map<String, Value> sharedVariables;
  private final ConfigMaps configMaps;
  private final List<ManifestView> manifests = new ArrayList<>();
  private final List<ManifestView> kustomizations = new ArrayList<>();

  private KubernetesReader(
      Platform platform,
      String scope,
      Optional<String> chart,
      Map<String, Value> sharedVariables,
      ConfigMaps configMaps) {
    this.configMaps = configMaps;
    this.platform = platform;
    this.scope = scope;
    this.chart = chart;
    this.sharedVariables = sharedVariables;
  }

  /** Returns a reader of manifests that stand as they are written. */
  public static KubernetesReader ofManifests(ConfigurationFiles files) {
    return new KubernetesReader(
        Platform.KUBERNETES,
        "",
        Optional.empty(),
        Map.of(),
        new ConfigMaps(files, Optional.empty()));
  }

  /**
   * Returns a reader of the rendered manifests of a Helm chart.
   *
   * @param variables what its containers may get besides what the templates show
   */
  public static KubernetesReader ofChart(
      String folder,
      String chartName,
      Map<String, Value> variables,
      String valuesFile,
      ConfigurationFiles files) {
    return new KubernetesReader(
        Platform.HELM,
        folder,
        Optional.of(chartName),
        variables,
        new ConfigMaps(files, Optional.of(valuesFile)));
  }

  /** Adds a document. */
  public void add(ManifestView document) {
    switch (document.written("kind").orElse("")) {
      case "List" -> document.items("items").forEach(this::add);
      case "Template" -> document.items("objects").forEach(this::add);
      case "ConfigMap" -> configMaps.add(document);
      default -> manifests.add(document);
    }
  }

  /** Adds a document of a {@code kustomization.yaml}. */
  public void addKustomization(ManifestView document) {
    kustomizations.add(document);
    document.items("configMapGenerator").forEach(configMaps::addGenerated);
  }

  /** Returns what all added documents describe, in the order in which they were added. */
  public List<Workload> workloads() {
    return Stream.concat(
            manifests.stream().flatMap(this::workloads),
            kustomizations.stream()
                .flatMap(kustomization -> kustomization.items("replicas").stream())
                .flatMap(this::kustomized))
        .toList();
  }

  private Stream<Workload> workloads(ManifestView manifest) {
    String kind = manifest.written("kind").orElse("");
    if (SCALED_KINDS.contains(kind)) {
      return workload(manifest, kind, InstanceCount.greatest(manifest, "spec.replicas", kind));
    }
    return switch (kind) {
      case "HorizontalPodAutoscaler" ->
          scaler(manifest, kind, Autoscalers.horizontal(manifest, kind));
      case "ScaledObject" -> scaler(manifest, kind, Autoscalers.keda(manifest, kind));
      case "Service" -> knativeService(manifest);
      default -> Stream.empty();
    };
  }

  private Stream<Workload> workload(
      ManifestView manifest, String kind, Optional<InstanceCount> instances) {
    ManifestView pod = manifest.below("spec.template");
    List<WorkloadContainer> containers =
        pod.items("spec.containers").stream()
            .map(container -> container(container, pod, kind))
            .toList();
    return part(manifest, "metadata.name", kind, instances, containers, labels(manifest, pod));
  }

  private Stream<Workload> scaler(
      ManifestView manifest, String kind, Optional<InstanceCount> instances) {
    return part(manifest, "spec.scaleTargetRef.name", kind, instances, List.of(), List.of());
  }

  private Stream<Workload> kustomized(ManifestView item) {
    String kind = "Kustomization";
    return part(
        item, "name", kind, InstanceCount.greatest(item, "count", kind), List.of(), List.of());
  }

  private Stream<Workload> knativeService(ManifestView manifest) {
    if (!manifest.written("apiVersion").orElse("").startsWith("serving.knative.dev/")) {
      return Stream.empty();
    }
    String kind = "Knative Service";
    ManifestView annotations = manifest.below("spec.template.metadata.annotations");
    return workload(
        manifest,
        kind,
        KNATIVE_SCALE.stream()
            .flatMap(key -> InstanceCount.greatest(annotations, key, kind).stream())
            .reduce(InstanceCount::greater));
  }

  private Stream<Workload> part(
      ManifestView manifest,
      String nameKey,
      String kind,
      Optional<InstanceCount> instances,
      List<WorkloadContainer> containers,
      List<String> labels) {
    Optional<String> name = manifest.written(nameKey);
    Optional<Site> site = manifest.site(nameKey);
    if (name.isEmpty() || site.isEmpty()) {
      return Stream.empty();
    }
    String displayName = manifest.text(nameKey).or(() -> chart).orElse(name.get());
    return Stream.of(
        new Workload(
            platform,
            scope,
            name.get(),
            displayName,
            kind,
            site.get(),
            namesOf(manifest, kind),
            instances,
            containers,
            labels,
            chart,
            List.of()));
  }

  /** Pods with the name of their node or with a name of their own are told apart by others. */
  private static Names namesOf(ManifestView manifest, String kind) {
    ManifestView pod = manifest.below("spec.template");
    boolean other =
        Stream.of("spec.hostNetwork", "spec.hostname").anyMatch(key -> pod.entry(key).isPresent());
    if (kind.equals("StatefulSet")) {
      return Names.KEPT;
    }
    return SCALED_KINDS.contains(kind) && !other ? Names.NEW : Names.UNKNOWN;
  }

  private List<String> labels(ManifestView manifest, ManifestView pod) {
    List<String> labels = new ArrayList<>();
    for (String label : POD_LABELS) {
      pod.text("metadata.labels." + label).ifPresent(labels::add);
      manifest.text("metadata.labels." + label).ifPresent(labels::add);
    }
    return labels;
  }

  private WorkloadContainer container(ManifestView container, ManifestView pod, String kind) {
    return new WorkloadContainer(
        container.text("name").orElse(""),
        container.value("image").flatMap(ImageName::of),
        container.value("image").flatMap(ImageName::tagOf),
        variables(container, PodFields.sharedHostName(pod, kind)),
        WorkloadContainer.Replaced.in(container, "command", "args"),
        WorkloadContainer.optionsIn(container, "args"),
        configMaps.mountedBy(container, pod));
  }

  private Map<String, List<Value>> variables(ManifestView container, Optional<Value> hostName) {
    Map<String, List<Value>> found = new LinkedHashMap<>();
    hostName.ifPresent(name -> found.put(PodFields.HOST_NAME, List.of(name)));
    for (ManifestView source : container.items("envFrom")) {
      source
          .written("configMapRef.name")
          .ifPresent(name -> found.putAll(configured(name, source.text("prefix").orElse(""))));
    }
    ContainerVariables own = new ContainerVariables();
    sharedVariables.forEach(
        (name, value) -> {
          if (!found.containsKey(name)) {
            own.setPerhaps(name, value);
          }
        });
    container.items("env").forEach(item -> addVariable(item, own));
    own.addCommand(Stream.of("command", "args").flatMap(container::values).toList());

    found.putAll(own.toMap());
    return found;
  }

  private Map<String, List<Value>> configured(String configMap, String prefix) {
    Map<String, List<Value>> found = new LinkedHashMap<>();
    for (ConfigMaps.Data data : configMaps.data(configMap)) {
      Value value = data.view().value(data.entry(), PropertyLookup.NONE);
      found.computeIfAbsent(prefix + data.key(), key -> new ArrayList<>()).add(value);
    }
    return found;
  }

  private void addVariable(ManifestView item, ContainerVariables variables) {
    Optional<String> name = item.text("name");
    if (name.isEmpty()) {
      return;
    }
    Site site = item.entries().get(0).site();
    Optional<String> field = item.text("valueFrom.fieldRef.fieldPath");
    if (field.isPresent()) {
      variables.set(
          name.get(),
          PodFields.value(
              field.get(), name.get(), item.site("valueFrom.fieldRef.fieldPath").orElse(site)));
    } else if (item.entry("value").isPresent()) {
      item.entry("value")
          .ifPresent(entry -> variables.set(name.get(), asPassedOn(entry, variables), item));
    } else {
      variables.set(
          name.get(),
          referenced(item)
              .orElseGet(() -> new Value.External(name.get(), Optional.empty(), List.of(site))));
    }
  }

  /** Overlays and included templates can define more variables, though hardly HOSTNAME. */
  private ConfigEntry asPassedOn(ConfigEntry entry, ContainerVariables earlier) {
    boolean complete = chart.isEmpty() && kustomizations.isEmpty();
    return entry.withValue(
        InstanceVariables.inKubernetes(
            entry.value(),
            name -> !earlier.isSet(name) && (complete || InstanceUniqueNames.isNameOfPod(name))));
  }

  /** Returns the value of a key in a ConfigMap of the tree, if overlays do not differ. */
  private Optional<Value> referenced(ManifestView item) {
    Optional<String> key = item.text("valueFrom.configMapKeyRef.key");
    return item.written("valueFrom.configMapKeyRef.name").stream()
        .flatMap(name -> configMaps.data(name).stream())
        .filter(data -> key.filter(data.key()::equals).isPresent())
        .map(data -> data.view().value(data.entry(), PropertyLookup.NONE))
        .reduce((left, right) -> Value.oneOf(List.of(left, right)));
  }
}
