package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.MountedFile;
import dev.eoslint.analyzer.infra.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out the files that an application gets from the volumes of its workloads. */
final class MountedConfiguration {
  private MountedConfiguration() {}

  static List<AttachedFile> of(List<Workload> workloads) {
    return filesOf(workloads)
        .collect(Collectors.groupingBy(MountedFile::name, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(all -> layers(Stages.inProduction(all, MountedFile::source)))
        .toList();
  }

  private static Stream<MountedFile> filesOf(List<Workload> workloads) {
    return workloads.stream()
        .flatMap(workload -> workload.containers().stream())
        .filter(container -> !ModuleMatching.isInfrastructure(container))
        .flatMap(container -> container.files().stream())
        .distinct();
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
