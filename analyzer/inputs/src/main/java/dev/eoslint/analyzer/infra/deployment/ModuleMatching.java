package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.InfrastructureImages;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workload.Platform;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the module that a workload runs.
 *
 * <p>The folder that its image is built from decides first, then the name of the image, the labels
 * of its pods, its own name, the names of its containers. Each of them decides only if it means one
 * module. What is left is matched by exclusion: the only workload of a chart that is called like a
 * module, the only workload in the folder of a module, the only workload of a project with one
 * application.
 */
final class ModuleMatching {

  private static final Set<String> DOCKER_FOLDERS =
      Set.of("build", "container", "deploy", "deployment", "docker");

  private final Modules modules;
  private final ModuleNames names;
  private final Map<Workload, ApplicationModule> matched = new LinkedHashMap<>();

  private ModuleMatching(Modules modules) {
    this.modules = modules;
    this.names = new ModuleNames(modules);
  }

  /** Returns the module of each workload that means one. */
  static Map<Workload, ApplicationModule> match(List<Workload> workloads, Modules modules) {
    ModuleMatching matching = new ModuleMatching(modules);
    for (Workload workload : workloads) {
      matching.byName(workload).ifPresent(module -> matching.matched.put(workload, module));
    }
    matching.byExclusion(workloads);
    return matching.matched;
  }

  /** Does the same for workloads that the user has named for some applications. */
  static Map<Workload, ApplicationModule> matchTo(
      List<Workload> workloads, Modules modules, List<ApplicationModule> meant) {
    Map<Workload, ApplicationModule> matched = match(workloads, modules);
    List<Workload> own =
        workloads.stream().filter(each -> each.isComplete() && !isInfrastructure(each)).toList();
    if (meant.size() == 1 && own.size() == 1) {
      matched.put(own.get(0), meant.get(0));
    }
    return matched;
  }

  /** Returns whether a container runs a well-known server. */
  static boolean isInfrastructure(WorkloadContainer container) {
    return container.image().filter(InfrastructureImages::contains).isPresent();
  }

  private static boolean isInfrastructure(Workload workload) {
    return workload.build().isEmpty()
        && !workload.images().isEmpty()
        && workload.images().stream().allMatch(InfrastructureImages::contains);
  }

  private Optional<ApplicationModule> byName(Workload workload) {
    Optional<ApplicationModule> built = byBuildFolder(workload);
    if (built.isPresent()) {
      return built;
    }
    for (List<String> evidence : evidence(workload)) {
      Set<ApplicationModule> found = names.called(evidence, workload.declaration().file());
      if (!found.isEmpty()) {
        return found.size() == 1 ? found.stream().findFirst() : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static List<List<String>> evidence(Workload workload) {
    List<List<String>> evidence = new ArrayList<>();
    evidence.add(workload.images().stream().map(ImageName::name).toList());
    if (!isInfrastructure(workload)) {
      evidence.add(meaningful(workload.labels()));
      evidence.add(List.of(workload.name()));
      evidence.add(
          meaningful(
              workload.containers().stream()
                  .filter(container -> !isInfrastructure(container))
                  .map(WorkloadContainer::name)
                  .toList()));
    }
    return evidence;
  }

  private static List<String> meaningful(List<String> names) {
    return names.stream().filter(name -> !Guess.COMMON_CONTAINER_NAME.matches(name)).toList();
  }

  private Optional<ApplicationModule> byBuildFolder(Workload workload) {
    return workload.build().stream()
        .flatMap(folder ->
            DOCKER_FOLDERS.contains(Folders.name(folder))
                ? Stream.of(folder, Folders.parent(folder))
                : Stream.of(folder))
        .flatMap(folder -> moduleAt(folder).stream())
        .findFirst();
  }

  private Optional<ApplicationModule> moduleAt(String folder) {
    List<ApplicationModule> applications = modules.applicationsIn(folder);
    return modules.withSources().stream()
        .filter(module -> module.root().equals(folder))
        .findFirst()
        .or(() ->
            // A project of several modules is built from its root.
            applications.size() == 1 ? applications.stream().findFirst() : Optional.empty());
  }

  private void byExclusion(List<Workload> workloads) {
    List<Workload> open =
        workloads.stream()
            .filter(workload -> workload.platform() != Platform.COMPOSE)
            .filter(workload -> !matched.containsKey(workload))
            .filter(workload -> !isInfrastructure(workload))
            .toList();
    open.stream()
        .collect(Collectors.groupingBy(Workload::scope, LinkedHashMap::new, Collectors.toList()))
        .forEach(this::byChartName);
    Set<ApplicationModule> known = new HashSet<>();
    matched.forEach((workload, module) -> {
      if (workload.platform() != Platform.COMPOSE) {
        known.add(module);
      }
    });
    byOnlyApplication(open, modules)
        .forEach((application, nearby) -> {
          if (!known.contains(application)) {
            List<Workload> inside =
                nearby.stream()
                    .filter(workload ->
                        !matched.containsKey(workload)
                            && application.contains(workload.declaration().file()))
                    .toList();
            assignOnly(application, inside.isEmpty() ? nearby : inside);
          }
        });
  }

  /** Groups the workloads of projects that have a single application by that application. */
  static Map<ApplicationModule, List<Workload>> byOnlyApplication(
      List<Workload> workloads, Modules modules) {
    Map<ApplicationModule, List<Workload>> grouped = new LinkedHashMap<>();
    for (Workload workload : workloads) {
      List<ApplicationModule> applications =
          modules.applicationsIn(modules.projectOf(workload.declaration().file()).root());
      if (applications.size() == 1) {
        grouped.computeIfAbsent(applications.get(0), first -> new ArrayList<>()).add(workload);
      }
    }
    return grouped;
  }

  private void byChartName(String scope, List<Workload> open) {
    boolean alone =
        matched.keySet().stream()
            .noneMatch(other -> other.platform() == Platform.HELM && other.scope().equals(scope));
    if (alone && open.stream().map(Workload::name).distinct().count() == 1) {
      Workload workload = open.get(0);
      workload
          .chart()
          .flatMap(chart -> names.only(List.of(chart), workload.declaration().file()))
          .ifPresent(module -> open.forEach(each -> matched.put(each, module)));
    }
  }

  /** Matches workloads of one name to a module that nothing else was found for. */
  private void assignOnly(ApplicationModule module, List<Workload> open) {
    List<Workload> unmatched =
        open.stream().filter(workload -> !matched.containsKey(workload)).toList();
    Set<String> different = new HashSet<>();
    unmatched.forEach(workload -> different.add(workload.scope() + "\n" + workload.name()));
    if (different.size() == 1) {
      unmatched.forEach(workload -> matched.put(workload, module));
    }
  }
}
