package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.infra.workload.Workload;
import java.util.List;
import java.util.stream.Stream;

/**
 * The inputs of one {@link Environment}.
 *
 * @param stage such as {@code prod}; empty if its path names none
 * @param inProduction whether its workloads show how the application really runs
 * @param workloads one, or the services of one Compose project. Without {@code inProduction}, those
 *     that are not named for development
 * @param stated what the user has named on top of them, later ones winning
 */
record Target(
    String name,
    String stage,
    boolean inProduction,
    List<Workload> workloads,
    List<StatedFile> stated) {

  /** Returns that of an application whose real deployment is not in the repository. */
  static Target unseen(List<Workload> forDevelopment) {
    return new Target("", "", false, forDevelopment, List.of());
  }

  /** Returns the file that defines it; the root if the repository has none. */
  String source() {
    return Stream.concat(
            stated.stream().map(file -> file.entry().file()),
            workloads.stream().map(each -> each.rendering().source()))
        .findFirst()
        .orElse(".");
  }

  Target named(String otherName, String otherStage) {
    return new Target(otherName, otherStage, inProduction, workloads, stated);
  }

  /** Returns whether Compose runs the application in production. */
  boolean inCompose() {
    return inProduction && workloads.get(0).platform() == Workload.Platform.COMPOSE;
  }

  Target with(List<StatedFile> files) {
    return new Target(name, stage, inProduction, workloads, files);
  }
}
