package dev.eoslint.analyzer.infra.compose;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workloads;
import dev.eoslint.analyzer.source.Folders;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the Compose files of a folder, and keeps one such as {@code compose.prod.yaml} apart. */
public final class ComposeStages {
  private ComposeStages() {}

  /** Returns the services that {@code parts} describe. */
  public static List<Workload> assembled(List<Workload> parts) {
    Map<Boolean, List<Workload>> byStaged =
        parts.stream().collect(Collectors.partitioningBy(ComposeStages::isOfStage));
    List<Workload> common = byStaged.getOrDefault(false, List.of());
    return Stream.concat(
            Workloads.assembled(common).stream(),
            byStaged.getOrDefault(true, List.of()).stream()
                .map(part -> addsToMainFile(part, parts) ? overBase(part, common) : part))
        .toList();
  }

  private static boolean isOfStage(Workload part) {
    return Stages.isStage(Folders.name(part.rendering().source()));
  }

  /** A service without an image cannot run alone, so a folder with one layers its files. */
  private static boolean addsToMainFile(Workload part, List<Workload> all) {
    return all.stream()
        .anyMatch(other -> !other.isComplete() && other.scope().equals(part.scope()));
  }

  private static Workload overBase(Workload part, List<Workload> common) {
    return common.stream()
        .filter(
            base ->
                base.isComplete()
                    && base.scope().equals(part.scope())
                    && base.name().equals(part.name()))
        .min(Comparator.comparingInt(base -> base.rendering().source().length()))
        .map(base -> base.overriddenBy(part))
        .orElse(part);
  }
}
