package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.compose.ComposeExtensions;
import dev.eoslint.analyzer.infra.compose.ComposeMerge;
import dev.eoslint.analyzer.infra.compose.ComposeReader;
import dev.eoslint.analyzer.infra.compose.ComposeStages;
import dev.eoslint.analyzer.infra.helm.HelmReader;
import dev.eoslint.analyzer.infra.kubernetes.KubernetesReader;
import dev.eoslint.analyzer.infra.kustomize.Overlay;
import dev.eoslint.analyzer.infra.workload.DeployedContainer;
import dev.eoslint.analyzer.infra.workload.ManifestScan;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workloads;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the workloads of a tree, once for each overlay, values file or stage that renders them. */
final class WorkloadReader {
  private final ConfigurationFiles files;
  private final EnvFiles envFiles;
  private final HelmReader charts;
  private final ComposeMerge merge = new ComposeMerge();
  private final ComposeExtensions extensions;
  private final List<DeployedContainer> containers = new ArrayList<>();

  WorkloadReader(ConfigurationFiles files, EnvFiles envFiles) {
    this.files = files;
    this.envFiles = envFiles;
    this.extensions = new ComposeExtensions(files, merge);
    this.charts = HelmReader.of(files);
  }

  List<Workload> read() {
    ComposeStages services = new ComposeStages(files, merge);
    List<ConfigDocument> manifests = new ArrayList<>();
    for (SourceFile file : files.ofKind(FileKind.YAML)) {
      if (!charts.owns(file) && mayBeManifest(file)) {
        for (ConfigDocument document : files.documents(file).toList()) {
          if (ComposeReader.isCompose(ComposeReader.view(document))
              || (file.name().contains("compose") && document.find("kind").isEmpty())) {
            services.add(ofCompose(document, file), file.path());
          } else {
            manifests.add(document);
          }
        }
      }
    }
    List<Workload> all = new ArrayList<>(services.assembled());
    all.addAll(ofKubernetes(manifests));
    int number = 0;
    for (List<Workload> parts : charts.readings()) {
      String reading = "reading " + number++;
      parts.forEach(workload -> addContainers(workload, reading, List.of(), false));
      all.addAll(Workloads.assembled(parts));
    }
    return all;
  }

  /**
   * Returns the places of the settings that {@link #read} has seen overridden before they reach a
   * workload.
   */
  Set<Site> overridden() {
    return merge.replaced();
  }

  /** Returns the containers that {@link #read} has met, as each file describes them. */
  List<DeployedContainer> containers() {
    return List.copyOf(containers);
  }

  /**
   * Returns the files with Boot's names that a chart holds or a pod mounts, unless they are
   * packaged too.
   */
  Set<String> deploymentOnly(List<Workload> workloads) {
    return Stream.concat(
            Stream.of(FileKind.YAML, FileKind.PROPERTIES)
                .flatMap(kind -> files.ofKind(kind).stream())
                .filter(charts::owns)
                .map(SourceFile::path),
            workloads.stream().flatMap(Workload::settingSites).map(Site::file))
        .distinct()
        .filter(path -> SpringEnvironment.reads(path) && !path.contains(Deployments.RESOURCES))
        .collect(Collectors.toUnmodifiableSet());
  }

  private List<Workload> ofKubernetes(List<ConfigDocument> manifests) {
    List<Overlay> overlays = Overlay.in(files);
    Set<String> used =
        overlays.stream()
            .flatMap(each -> each.rendering().bases().stream())
            .collect(Collectors.toSet());
    KubernetesReader asWritten = KubernetesReader.ofManifests(files);
    manifests.forEach(asWritten::add);
    List<Workload> written = asWritten.workloads();
    Set<Site> seen = new HashSet<>();
    written.stream()
        .filter(each -> seen.add(each.declaration()))
        .forEach(workload -> addContainers(workload, "", List.of(), false));
    if (overlays.isEmpty()) {
      return Workloads.assembled(written);
    }
    KubernetesReader plain = KubernetesReader.ofManifests(files);
    manifests.stream().filter(document -> !used.contains(document.path())).forEach(plain::add);
    List<KubernetesReader> readers = new ArrayList<>(List.of(plain));
    for (Overlay overlay : overlays) {
      KubernetesReader reader = KubernetesReader.ofOverlay(overlay.rendering(), files);
      overlay.manifests().forEach(reader::add);
      if (reader.hasPods()) {
        readers.add(reader);
      } else if (!used.contains(overlay.rendering().source())) {
        // Its ConfigMaps and autoscalers are for workloads that are applied in another way.
        overlay.manifests().forEach(plain::add);
      }
    }
    readers.stream().skip(1).forEach(reader -> reader.completeFrom(plain));
    return readers.stream()
        .flatMap(reader -> Workloads.assembled(reader.workloads()).stream())
        .toList();
  }

  /** Returns a Compose document with all that it refers to, and notes its containers. */
  private ManifestView ofCompose(ConfigDocument document, SourceFile file) {
    ManifestView compose =
        ComposeReader.view(envFiles.appliedTo(extensions.appliedTo(document), file));
    boolean overridden =
        files.ofKind(FileKind.YAML).stream()
            .anyMatch(other ->
                other.folder().equals(file.folder()) && other.name().contains("compose.override."));
    ComposeReader.services(compose, file.path())
        .forEach(service ->
            addContainers(
                service,
                "",
                ComposeReader.profiles(compose, service.name()),
                !overridden && ComposeReader.isConfiguredInline(compose, service.name())));
    return compose;
  }

  private void addContainers(
      Workload workload, String reading, List<String> profiles, boolean configuredInline) {
    workload.containers().stream()
        .map(container ->
            DeployedContainer.of(workload, container, reading, profiles, configuredInline))
        .forEach(containers::add);
  }

  /** Returns the deployment files that cannot be read. */
  List<CoverageGap> gaps() {
    return files.ofKind(FileKind.YAML).stream()
        .map(file ->
            Optional.of(file)
                .filter(this::describesDeployment)
                .flatMap(this::gap)
                .or(() -> ManifestSlips.in(files.text(file))))
        .flatMap(Optional::stream)
        .toList();
  }

  private boolean describesDeployment(SourceFile file) {
    if (charts.owns(file)
        && (file.name().startsWith("values") || file.name().equals("Chart.yaml"))) {
      return true;
    }
    // An application's own configuration can have a top-level 'services' key too.
    boolean applicationConfig =
        file.name().startsWith("application") || file.name().startsWith("bootstrap");
    return !applicationConfig && mayBeManifest(file);
  }

  private Optional<CoverageGap> gap(SourceFile file) {
    return files.read(file).stream()
        .flatMap(content -> content.notices().stream())
        .filter(notice -> notice.level() == Notice.Level.INCOMPLETE)
        .findFirst()
        .map(notice ->
            new CoverageGap(
                notice.site(),
                CoverageGap.Kind.UNREADABLE_FILE,
                notice.message(),
                "Fix the file so that its replicas and environment are checked, or exclude"
                    + " it."));
  }

  private boolean mayBeManifest(SourceFile file) {
    return Overlay.isKustomization(file) || ManifestScan.mayMatter(files.text(file));
  }
}
