package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.DeployedContainer;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the modules of a tree are run.
 *
 * @param environments at least one for each module, production first
 * @param others the deployments that belong to no environment
 * @param superseded the settings that only a base or an environment for development has
 * @param deploymentOnly the configuration files that count only where they are mounted
 * @param stated the files that the user has named
 * @param containers all containers, as each file describes them
 * @param gaps the manifests, chart files and Compose files that could not be read
 * @param errors why named files cannot be used
 */
public record Deployments(
    Map<ApplicationModule, List<Environment>> environments,
    List<Deployment> others,
    Set<Site> superseded,
    Set<String> deploymentOnly,
    List<StatedFile> stated,
    List<DeployedContainer> containers,
    List<CoverageGap> gaps,
    List<Notice> errors) {
  static final String RESOURCES = "src/main/resources/";

  /**
   * Returns combinations that hold every environment: the first of each module, then the others by
   * stage. A module that lacks a stage repeats its first.
   */
  public List<DeploymentEnvironment> combinations() {
    // A generator can mount a copy of a packaged file, which still is in the jar.
    Set<String> sources =
        Stream.concat(
                deploymentOnly.stream(),
                everyEnvironment()
                    .flatMap(each -> each.attached().stream())
                    .flatMap(file ->
                        file.sources()
                            .filter(path -> file.folder().isEmpty() || !path.contains(RESOURCES))))
            .collect(Collectors.toUnmodifiableSet());
    Map<ApplicationModule, Environment> firsts = new LinkedHashMap<>();
    environments.forEach((module, own) -> firsts.put(module, own.get(0)));
    Map<Slot, Map<ApplicationModule, Environment>> later = new LinkedHashMap<>();
    environments.forEach((module, own) -> {
      Map<String, Integer> ranks = new HashMap<>();
      for (Environment each : own.subList(1, own.size())) {
        String stage = Stages.stageWordOf(each.stage());
        later
            .computeIfAbsent(
                new Slot(stage, ranks.merge(stage, 1, Integer::sum)),
                any -> new LinkedHashMap<>(firsts))
            .put(module, each);
      }
    });
    return Stream.concat(Stream.of(firsts), later.values().stream())
        .map(chosen -> new DeploymentEnvironment(chosen, sources))
        .toList();
  }

  /** A module can have several environments of one stage, such as two regions. */
  private record Slot(String stage, int rank) {}

  /**
   * Returns what runs in a combination, in the order of the sites, once for each of its modules.
   */
  public List<Deployment> in(DeploymentEnvironment combination) {
    return Stream.concat(
            others.stream(),
            combination.byModule().values().stream().flatMap(each -> each.deployments().stream()))
        .distinct()
        .sorted(Comparator.comparing(Deployment::site))
        .toList();
  }

  /** Returns the same for all combinations. */
  public List<Deployment> all() {
    return combinations().stream()
        .flatMap(each -> in(each).stream())
        .distinct()
        .sorted(Comparator.comparing(Deployment::site))
        .toList();
  }

  private Stream<Environment> everyEnvironment() {
    return environments.values().stream().flatMap(List::stream);
  }

  /**
   * Returns {@code notices} without those about files in {@link #gaps()}: a broken deployment file
   * does not make a run incomplete.
   */
  public List<Notice> withoutGaps(List<Notice> notices) {
    Set<String> files = gaps.stream().map(gap -> gap.site().file()).collect(Collectors.toSet());
    return notices.stream().filter(notice -> !files.contains(notice.site().file())).toList();
  }

  /** Returns the environments in which a module runs. */
  public Stream<Environment> environmentsOf(ApplicationModule module) {
    return environments.getOrDefault(module, List.of()).stream();
  }
}
