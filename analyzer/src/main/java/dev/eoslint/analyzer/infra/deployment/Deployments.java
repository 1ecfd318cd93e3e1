package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.infra.workload.DeployedContainer;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
   * Returns as few combinations as hold every environment: the first of each module, then the
   * second, and so on. A module that has no more repeats its first.
   */
  public List<DeploymentEnvironment> combinations() {
    // A generator can mount a copy of a packaged file, which still is in the jar.
    Set<String> sources =
        Stream.concat(
                deploymentOnly.stream(),
                everyEnvironment()
                    .flatMap(each -> each.attached().stream())
                    .flatMap(
                        file ->
                            file.sources()
                                .filter(
                                    path -> file.folder().isEmpty() || !path.contains(RESOURCES))))
            .collect(Collectors.toUnmodifiableSet());
    return IntStream.range(0, environments.values().stream().mapToInt(List::size).max().orElse(1))
        .mapToObj(
            rank -> {
              Map<ApplicationModule, Environment> chosen = new LinkedHashMap<>();
              environments.forEach(
                  (module, own) -> chosen.put(module, own.get(rank < own.size() ? rank : 0)));
              return new DeploymentEnvironment(chosen, sources);
            })
        .toList();
  }

  /**
   * Returns what runs in any environment, in the order of the sites, once for each of its modules.
   */
  public List<Deployment> all() {
    return runningIn(everyEnvironment());
  }

  /** Returns the same for one combination. */
  public List<Deployment> in(DeploymentEnvironment combination) {
    return runningIn(combination.byModule().values().stream());
  }

  private List<Deployment> runningIn(Stream<Environment> chosen) {
    return Stream.concat(others.stream(), chosen.flatMap(each -> each.deployments().stream()))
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
}
