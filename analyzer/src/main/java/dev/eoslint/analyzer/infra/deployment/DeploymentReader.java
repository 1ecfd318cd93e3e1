package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.infra.compose.ComposeReader;
import dev.eoslint.analyzer.infra.helm.HelmReader;
import dev.eoslint.analyzer.infra.kubernetes.KubernetesReader;
import dev.eoslint.analyzer.infra.workload.DeployedContainer;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.InstanceCount;
import dev.eoslint.analyzer.infra.workload.ManifestScan;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workloads;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the deployment files of a tree: Kubernetes, Helm, Kustomize, Compose, Dockerfiles. */
public final class DeploymentReader {

  private final ConfigurationFiles files;
  private final Modules modules;
  private final EnvFiles envFiles;
  private final List<DeployedContainer> containers = new ArrayList<>();

  private DeploymentReader(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
    this.envFiles = new EnvFiles(files, modules);
  }

  /** Reads the deployment files of a tree without those of tests. */
  public static Deployments read(ConfigurationFiles files, Modules modules) {
    return new DeploymentReader(files, modules).read();
  }

  private Deployments read() {
    HelmReader charts = HelmReader.of(files);
    List<Workload> workloads = Workloads.assembled(parts(charts));
    Map<Workload, ApplicationModule> matched = ModuleMatching.match(workloads, modules);
    Map<ApplicationModule, List<Workload>> running = new LinkedHashMap<>();
    List<Deployment> deployments = new ArrayList<>(GeneratedDeployments.of(files, modules));
    for (Workload workload : workloads) {
      ApplicationModule module = matched.get(workload);
      if (module == null) {
        deployments.add(deployment(workload, Optional.empty()));
        continue;
      }
      for (ApplicationModule part : modules.deployedWith(module)) {
        deployments.add(deployment(workload, Optional.of(part)));
        running.computeIfAbsent(part, unused -> new ArrayList<>()).add(workload);
      }
    }
    for (Workload workload : withoutCode(workloads)) {
      if (!matched.containsKey(workload)) {
        running
            .computeIfAbsent(
                modules.owning(workload.declaration().file()), unused -> new ArrayList<>())
            .add(workload);
      }
    }
    List<Deployment> distinct =
        deployments.stream().distinct().sorted(Comparator.comparing(Deployment::site)).toList();
    ModuleImages images = new ModuleImages(files, modules, running);
    DeploymentEnvironment environment =
        DeploymentEnvironment.of(running, possible(workloads, matched, running))
            .withLaunched(envFiles.launched())
            .over(images);
    ServedConfiguration served = new ServedConfiguration(files, modules);
    for (ApplicationModule module : modules.all()) {
      environment =
          environment
              .with(
                  module,
                  new MountedConfiguration(
                          module, running.getOrDefault(module, List.of()), workloads)
                      .files(),
                  Map.of())
              .with(module, served.of(module), Map.of());
    }
    return new Deployments(
        distinct,
        environment,
        containers,
        Stream.of(gaps(charts).stream(), envFiles.gaps(), images.gaps())
            .flatMap(each -> each)
            .toList());
  }

  /** In a tree of settings alone, the variables of its only image are among these settings. */
  private List<Workload> withoutCode(List<Workload> workloads) {
    List<Workload> own =
        workloads.stream()
            .filter(
                workload ->
                    !workload.containers().stream().allMatch(ModuleMatching::isInfrastructure))
            .toList();
    long programs =
        own.stream()
            .map(
                each -> List.of(each.build(), each.images().stream().map(ImageName::name).toList()))
            .distinct()
            .count();
    return modules.withSources().isEmpty() && programs == 1 ? own : List.of();
  }

  private List<CoverageGap> gaps(HelmReader charts) {
    return files.ofKind(FileKind.YAML).stream()
        .map(
            file ->
                Optional.of(file)
                    .filter(each -> describesDeployment(each, charts))
                    .flatMap(this::gap)
                    .or(() -> ManifestSlips.in(files.text(file))))
        .flatMap(Optional::stream)
        .toList();
  }

  private boolean describesDeployment(SourceFile file, HelmReader charts) {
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
        .map(
            notice ->
                new CoverageGap(
                    notice.site(),
                    CoverageGap.Kind.UNREADABLE_FILE,
                    notice.message(),
                    "Fix the file so that its replicas and environment are checked, or exclude"
                        + " it."));
  }

  /** The workloads that may run the only application of their project when none certainly does. */
  private Map<ApplicationModule, List<Workload>> possible(
      List<Workload> workloads,
      Map<Workload, ApplicationModule> matched,
      Map<ApplicationModule, List<Workload>> running) {

    List<Workload> unmatched =
        workloads.stream().filter(workload -> !matched.containsKey(workload)).toList();
    Map<ApplicationModule, List<Workload>> possible =
        ModuleMatching.byOnlyApplication(unmatched, modules);
    possible.keySet().removeAll(running.keySet());
    return possible;
  }

  private static Deployment deployment(Workload workload, Optional<ApplicationModule> module) {
    InstanceCount count = workload.count();
    return new Deployment(
        workload.displayName(),
        count.kind(),
        count.site(),
        count.number(),
        workload.names(),
        module);
  }

  private List<Workload> parts(HelmReader charts) {
    KubernetesReader manifests = KubernetesReader.ofManifests(files);
    List<Workload> parts = new ArrayList<>();
    for (SourceFile file : files.ofKind(FileKind.YAML)) {
      if (!charts.owns(file) && mayBeManifest(file)) {
        for (ConfigDocument document : files.documents(file).toList()) {
          readDocument(document, file, manifests, parts);
        }
      }
    }
    List<Workload> plain = manifests.workloads();
    plain.forEach(workload -> addContainers(workload, "", List.of(), false));
    parts.addAll(plain);
    int reading = 0;
    for (HelmReader.Reading chart : charts.readings()) {
      List<Workload> workloads = chart.workloads();
      String readingName = "reading " + reading++;
      workloads.forEach(workload -> addContainers(workload, readingName, List.of(), false));
      workloads.forEach(
          workload -> parts.add(chart.inProduction() ? workload : workload.withoutSettings()));
    }
    return parts;
  }

  private void addContainers(
      Workload workload, String reading, List<String> profiles, boolean configuredInline) {
    workload.containers().stream()
        .map(
            container ->
                DeployedContainer.of(workload, container, reading, profiles, configuredInline))
        .forEach(containers::add);
  }

  private void readDocument(
      ConfigDocument document, SourceFile file, KubernetesReader manifests, List<Workload> parts) {
    EntryValues values = EntryValues.asWritten(PlaceholderSyntax.SHELL);
    if (ComposeReader.isCompose(ManifestView.of(document, values))) {
      ManifestView compose = ManifestView.of(envFiles.appliedTo(document, file), values);
      boolean overridden =
          files.ofKind(FileKind.YAML).stream()
              .anyMatch(
                  other ->
                      other.folder().equals(file.folder())
                          && other.name().contains("compose.override."));
      parts.addAll(ComposeReader.workloads(compose, file.folder()));
      ComposeReader.services(compose, file.folder())
          .forEach(
              service ->
                  addContainers(
                      service,
                      "",
                      ComposeReader.profiles(compose, service.name()),
                      !overridden && ComposeReader.isConfiguredInline(compose, service.name())));
    } else if (isKustomization(file)) {
      manifests.addKustomization(
          ManifestView.of(document, EntryValues.asWritten(PlaceholderSyntax.PROPERTIES)));
    } else {
      manifests.add(ManifestView.of(document, EntryValues.asWritten(PlaceholderSyntax.PROPERTIES)));
    }
  }

  /** Kustomize reads its file by name; the kind in it may be left out. */
  private static boolean isKustomization(SourceFile file) {
    return file.name().startsWith("kustomization.");
  }

  private boolean mayBeManifest(SourceFile file) {
    return isKustomization(file) || ManifestScan.mayMatter(files.text(file).content());
  }
}
