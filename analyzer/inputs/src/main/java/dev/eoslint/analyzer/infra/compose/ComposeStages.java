package dev.eoslint.analyzer.infra.compose;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workloads;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.source.Folders;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the Compose files of a folder, and keeps one such as {@code compose.prod.yaml} apart. */
public final class ComposeStages {
  /** What stands between two names in one list of files: options, separators and other files. */
  private static final String FURTHER_FILES =
      "(?:[\"']?(?:[\\s\\\\]++(?:-f|--file|-c|--compose-file)[\\s=]++|[:;])[\"']?[\\w./${}()-]*?){1,4}";

  private ComposeStages() {}

  /** Returns the services that {@code parts} describe. */
  public static List<Workload> assembled(List<Workload> parts, ConfigurationFiles files) {
    Map<Boolean, List<Workload>> byStaged =
        parts.stream().collect(Collectors.partitioningBy(ComposeStages::isOfStage));
    List<Workload> common = byStaged.getOrDefault(false, List.of());
    return Stream.concat(
            Workloads.assembled(common).stream(),
            byStaged.getOrDefault(true, List.of()).stream()
                .map(
                    part ->
                        overBase(
                            part,
                            addsToMainFile(part, parts)
                                ? common
                                : namedBefore(part, common, files))))
        .toList();
  }

  private static boolean isOfStage(Workload part) {
    return Environments.isStage(Folders.name(part.rendering().source()));
  }

  /** A service without an image cannot run alone, so a folder with one layers its files. */
  private static boolean addsToMainFile(Workload part, List<Workload> all) {
    return all.stream()
        .anyMatch(other -> !other.isComplete() && other.scope().equals(part.scope()));
  }

  /**
   * Returns the namesakes whose file a script passes before that of {@code part}, as in {@code -f
   * compose.yaml -f compose.prod.yaml} or in {@code COMPOSE_FILE}.
   */
  private static List<Workload> namedBefore(
      Workload part, List<Workload> common, ConfigurationFiles files) {
    String own = Folders.name(part.rendering().source());
    return common.stream()
        .filter(base -> base.scope().equals(part.scope()) && base.name().equals(part.name()))
        .filter(
            base -> {
              Pattern both =
                  Pattern.compile(
                      "(?<![\\w.-])"
                          + Pattern.quote(Folders.name(base.rendering().source()))
                          + FURTHER_FILES
                          + Pattern.quote(own));
              return files.scriptsWith(List.of(".yml", ".yaml")).stream()
                  .anyMatch(script -> files.text(script).mentions(both));
            })
        .toList();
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
