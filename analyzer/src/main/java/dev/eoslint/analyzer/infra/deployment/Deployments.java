package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.infra.workload.DeployedContainer;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How the modules of a tree are run.
 *
 * @param all what the deployment files run, in the order of the sites; a workload whose program is
 *     made of several modules is held once for each of them
 * @param environment what the files set in the environment of the modules
 * @param containers all containers, as each file describes them
 * @param gaps the manifests, chart files and Compose files that could not be read
 */
public record Deployments(
    List<Deployment> all,
    DeploymentEnvironment environment,
    List<DeployedContainer> containers,
    List<CoverageGap> gaps) {

  /** Copies the lists. */
  public Deployments {
    all = List.copyOf(all);
    containers = List.copyOf(containers);
    gaps = List.copyOf(gaps);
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
