package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.MountedFile;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.source.Folders;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out the files that an application gets from the volumes of its workloads.
 *
 * @param own the workloads that run {@code module}, out of {@code all}
 */
record MountedConfiguration(ApplicationModule module, List<Workload> own, List<Workload> all) {
  List<AttachedFile> files() {
    return own.stream()
        .flatMap(workload -> containerOf(workload).stream())
        .flatMap(container -> container.files().stream())
        .distinct()
        .filter(file -> !Stages.isForDevelopment(file.source()))
        .collect(Collectors.groupingBy(MountedFile::name, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(
            namesakes ->
                layers(Stages.inProduction(withoutForeign(namesakes), MountedFile::source)))
        .toList();
  }

  /** The application's container has its name, or else comes before the sidecars. */
  private Optional<WorkloadContainer> containerOf(Workload workload) {
    return workload.containers().stream()
        .filter(container -> !ModuleMatching.isInfrastructure(container))
        .max(
            Comparator.comparing(
                container ->
                    module
                        .names()
                        .contains(
                            container.image().map(ImageName::name).orElse(container.name()))));
  }

  /**
   * Services in different namespaces can each have a ConfigMap of one name, beside their manifests.
   */
  private List<MountedFile> withoutForeign(List<MountedFile> namesakes) {
    List<MountedFile> near =
        namesakes.stream().filter(file -> nearness(file, own) >= nearness(file, all)).toList();
    return near.isEmpty() ? namesakes : near;
  }

  private static long nearness(MountedFile file, List<Workload> workloads) {
    List<String> around = Folders.upwardsFrom(file.source());
    return workloads.stream()
        .filter(
            workload ->
                workload.containers().stream()
                    .anyMatch(container -> container.files().contains(file)))
        .mapToLong(
            workload ->
                Folders.upwardsFrom(workload.declaration().file()).stream()
                    .filter(around::contains)
                    .count())
        .max()
        .orElse(0);
  }

  /** Each environment is a layer. A key that all of them set never keeps its packaged value. */
  private static Stream<AttachedFile> layers(List<MountedFile> alternatives) {
    MountedFile first = alternatives.get(0);
    if (alternatives.stream().map(MountedFile::content).allMatch(first.content()::equals)) {
      return Stream.of(new AttachedFile(first.name(), first.content()));
    }
    List<String> sources = alternatives.stream().map(MountedFile::source).toList();
    List<Set<String>> keys =
        alternatives.stream()
            .map(file -> file.content().entries().map(ConfigEntry::key).collect(Collectors.toSet()))
            .toList();
    ConfigFile common =
        first
            .content()
            .mapEntries(
                entries ->
                    entries.stream()
                        .filter(entry -> keys.stream().allMatch(each -> each.contains(entry.key())))
                        .toList());
    return Stream.concat(
        Stream.of(new AttachedFile(first.name(), common)),
        alternatives.stream()
            .map(
                file ->
                    new AttachedFile(
                        file.name(),
                        Optional.of(Stages.nameOf(file.source(), sources)),
                        file.content())));
  }
}
