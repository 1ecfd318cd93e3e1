package dev.eoslint.analyzer.infra.kubernetes;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.infra.workload.ContainerVariables;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.InstanceCount;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.MountedFile;
import dev.eoslint.analyzer.infra.workload.Rendering;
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
 * (HorizontalPodAutoscaler, the ScaledObject of KEDA), and the Service of Knative. A Job or CronJob
 * ends, and {@code replicas} in resources of other systems, such as those of Strimzi, count
 * something else.
 */
public final class KubernetesReader {

  /** The section of a generated ConfigMap whose values are the paths of files in the tree. */
  public static final String GENERATED_FILES = "generatedFiles.";

  /** The key under which a rendered manifest has the prefixes and suffixes of its name. */
  public static final String AFFIXES = "generatedAffixes";

  private static final String NAME = "metadata.name";
  private static final Set<String> SCALED_KINDS = ApiTables.names("kubernetes-scaled-kinds");

  private static final List<String> POD_LABELS =
      List.of("app.kubernetes.io/name", "app", "k8s-app");

  private static final List<String> KNATIVE_SCALE =
      List.of(
          "autoscaling.knative.dev/max-scale",
          "autoscaling.knative.dev/maxScale",
          "autoscaling.knative.dev/min-scale",
          "autoscaling.knative.dev/minScale");

  private final ConfigurationFiles files;
  private final Optional<Rendering> rendering;
  private final Optional<Chart> chart;
  private final Map<ConfigMap.Reference, List<ConfigMap>> configMaps = new LinkedHashMap<>();
  private final List<ManifestView> manifests = new ArrayList<>();

  /**
   * The chart that manifests come from.
   *
   * @param variables what its containers may get besides what the templates show
   */
  public record Chart(String folder, String name, Map<String, Value> variables) {}

  private KubernetesReader(
      ConfigurationFiles files, Optional<Rendering> rendering, Optional<Chart> chart) {
    this.files = files;
    this.rendering = rendering;
    this.chart = chart;
  }

  /** Returns a reader of manifests that stand as they are written. */
  public static KubernetesReader ofManifests(ConfigurationFiles files) {
    return new KubernetesReader(files, Optional.empty(), Optional.empty());
  }

  /** Returns a reader of what an overlay renders. */
  public static KubernetesReader ofOverlay(Rendering rendering, ConfigurationFiles files) {
    return new KubernetesReader(files, Optional.of(rendering), Optional.empty());
  }

  /** Returns a reader of what a chart renders with one values file. */
  public static KubernetesReader ofChart(
      Chart chart, Rendering rendering, ConfigurationFiles files) {
    return new KubernetesReader(files, Optional.of(rendering), Optional.of(chart));
  }

  /** Adds a document that is no template. */
  public void add(ConfigDocument document) {
    add(ManifestView.of(document, EntryValues.asWritten(PlaceholderSyntax.PROPERTIES)));
  }

  /** Adds a document. */
  public void add(ManifestView document) {
    switch (document.written("kind").orElse("")) {
      case "List" -> document.items("items").forEach(this::add);
      case "Template" -> document.items("objects").forEach(this::add);
      case ConfigMap.KIND, ConfigMap.SECRET -> {
        ConfigMap map = new ConfigMap(document);
        configMaps.computeIfAbsent(map.reference(), first -> new ArrayList<>()).add(map);
      }
      default -> manifests.add(document);
    }
  }

  /**
   * Takes from {@code other} the ConfigMaps and Secrets that it lacks, as a team applies some by
   * hand.
   */
  public void completeFrom(KubernetesReader other) {
    other.configMaps.forEach(configMaps::putIfAbsent);
  }

  /** Returns whether any document describes pods. */
  public boolean hasPods() {
    return manifests.stream().anyMatch(each -> !each.below("spec.template").entries().isEmpty());
  }

  /** Returns a container that gets all files and variables of the ConfigMaps and Secrets. */
  public WorkloadContainer withAllData() {
    ContainerVariables variables = ContainerVariables.ofPod();
    List<MountedFile> mounted = new ArrayList<>();
    for (ConfigMap map : configMaps.values().stream().flatMap(List::stream).toList()) {
      map.data()
          .forEach((key, entry) -> {
            if (EmbeddedFile.isNamed(key)) {
              mounted.add(
                  new MountedFile(key, "", MountedFile.Access.VOLUME, map.file(key, entry, files)));
            } else {
              map.setVariable(key, entry, variables);
            }
          });
    }
    variables.addCommand(List.of());
    return new WorkloadContainer(
        "",
        Optional.empty(),
        Optional.empty(),
        variables.toMap(),
        WorkloadContainer.Replaced.NOTHING,
        variables.carriers(),
        mounted,
        Optional.empty());
  }

  /** Returns what all added documents describe, in the order in which they were added. */
  public List<Workload> workloads() {
    return manifests.stream().flatMap(this::workloads).toList();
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
    Rendering own = renderingOf(manifest);
    ConfigMaps maps = new ConfigMaps(configMaps, manifest, fileOf(manifest), rendering.isPresent());
    List<WorkloadContainer> containers = containers(manifest, kind, maps);
    if (maps.alternatives().isEmpty()) {
      return part(manifest, NAME, kind, instances, containers, own);
    }
    List<String> sources = rendering.isPresent() ? List.of(own.source()) : maps.alternatives();
    return sources.stream()
        .flatMap(source ->
            part(
                manifest,
                NAME,
                kind,
                instances,
                containers(
                    manifest,
                    kind,
                    new ConfigMaps(configMaps, manifest, source, rendering.isPresent())),
                rendering.orElse(new Rendering(source))));
  }

  private Rendering renderingOf(ManifestView manifest) {
    return rendering.orElseGet(() ->
        new Rendering(
            fileOf(manifest),
            Set.of(),
            List.of(),
            manifest.written("metadata.namespace").orElse("")));
  }

  private static String fileOf(ManifestView manifest) {
    return manifest.site("kind").map(Site::file).orElse("");
  }

  private Stream<Workload> scaler(
      ManifestView manifest, String kind, Optional<InstanceCount> instances) {
    return part(
        manifest, "spec.scaleTargetRef.name", kind, instances, List.of(), renderingOf(manifest));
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
      Rendering form) {
    Optional<String> name = manifest.written(nameKey);
    Optional<Site> site = manifest.site(nameKey);
    if (name.isEmpty() || site.isEmpty()) {
      return Stream.empty();
    }
    String displayName = manifest.text(nameKey).or(() -> chart.map(Chart::name)).orElse(name.get());
    return Stream.of(
        new Workload(
            chart.isPresent() ? Platform.HELM : Platform.KUBERNETES,
            chart.map(Chart::folder).orElse(""),
            name.get(),
            displayName,
            kind,
            site.get(),
            namesOf(manifest, kind),
            instances,
            containers,
            containers.isEmpty() ? List.of() : labels(manifest, manifest.below("spec.template")),
            chart.map(Chart::name),
            List.of(),
            stopsFirst(manifest, kind)
                && (instances.isPresent() || manifest.entry("spec.replicas").isEmpty()),
            form));
  }

  /** Even without a surge, a rolling update starts a pod while the old one is still terminating. */
  private static boolean stopsFirst(ManifestView manifest, String kind) {
    return kind.equals("StatefulSet")
        || manifest
            .entry("spec.strategy.type")
            .filter(manifest::isCertain)
            .flatMap(entry -> manifest.value(entry, PropertyLookup.NONE).textByDefault())
            .equals(Optional.of("Recreate"));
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

  private List<WorkloadContainer> containers(ManifestView manifest, String kind, ConfigMaps maps) {
    ManifestView pod = manifest.below("spec.template");
    List<ManifestView> containers = pod.items("spec.containers");
    PodVariables variables =
        new PodVariables(
            maps,
            chart.map(Chart::variables).orElse(Map.of()),
            chart.isEmpty() && renderingOf(manifest).unrendered().isEmpty());
    PodFiles podFiles = new PodFiles(pod, maps, files);
    // A chart can write its mounts with a helper, which is not rendered.
    boolean hidesMounts =
        chart.isPresent()
            && containers.stream().allMatch(each -> each.items("volumeMounts").isEmpty());
    return containers.stream()
        .map(container -> {
          ContainerVariables set = variables.of(container, PodFields.sharedHostName(pod, kind));
          return new WorkloadContainer(
              container.text("name").orElse(""),
              container.value("image").flatMap(ImageName::of),
              container.value("image").flatMap(ImageName::tagOf),
              set.toMap(),
              WorkloadContainer.Replaced.in(container, "command", "args"),
              set.carriers(),
              Stream.concat(
                      hidesMounts ? podFiles.inVolumes() : podFiles.mountedBy(container),
                      Stream.of(manifest.text(NAME), container.text("name"))
                          .flatMap(Optional::stream)
                          .distinct()
                          .flatMap(podFiles::fetchedFor))
                  .toList(),
              container.text("workingDir"));
        })
        .toList();
  }
}
