package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workload.Platform;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the environments of an application, names them, and leaves out those that {@link
 * Environments} takes for development and the bases that only exist to be overridden.
 *
 * @param all its workloads, once for each overlay or values file that renders them
 */
record Targets(ApplicationModule module, List<Workload> all) {
  /** A stage is named by the file or by one of the folders right above it. */
  private static final int NAMING_SEGMENTS = 4;

  private static final Set<String> FILE_WORDS =
      Set.of(
          "yaml",
          "yml",
          "json",
          "kustomization",
          "values",
          "docker",
          "compose",
          "deployment",
          "configmap",
          "config");

  /** What builds on a stage under such a name runs beside it, and not in its place. */
  private static final Set<String> SIDE_BY_SIDE =
      Set.of("canary", "dr", "standby", "failover", "preview", "pre", "non");

  private static final String UNNAMED = "default";

  /** Returns at least one, production first. */
  List<Target> list() {
    List<Workload> deployed =
        all.stream().filter(each -> !isForDevelopment(each) && !addsNothing(each)).toList();
    List<Target> targets =
        deployed.stream()
            .filter(each -> deployed.stream().noneMatch(other -> replaces(other, each)))
            .collect(
                Collectors.groupingBy(Targets::groupOf, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(this::targetOf)
            .toList();
    if (targets.isEmpty()) {
      // A plain Compose file may be what production runs, unlike one that is named for development.
      return List.of(Target.unseen(all.stream().filter(each -> stageOf(each).isEmpty()).toList()));
    }
    // With only earlier stages in the repository, production is known by its packaged files alone.
    Stream<Target> unseen =
        Stream.of(Target.unseen(List.of()).named(UNNAMED, ""))
            .filter(any -> targets.stream().noneMatch(each -> mayBeProduction(each.stage())));
    return ordered(Stream.concat(targets.stream(), unseen).toList());
  }

  /** Returns one for each workload, whatever it is called. */
  List<Target> listAll() {
    return all.stream().map(workload -> targetOf(List.of(workload))).toList();
  }

  private Target targetOf(List<Workload> group) {
    return new Target(nameOf(group.get(0)), stageOf(group.get(0)), true, group, List.of());
  }

  /** Gives namesakes distinct names, and puts production first and the earlier stages last. */
  static List<Target> ordered(List<Target> targets) {
    List<Target> byWorkload = qualified(targets, Workload::displayName);
    List<Target> distinct =
        byWorkload.stream().map(Target::name).distinct().count() == targets.size()
            ? byWorkload
            : qualified(targets, workload -> workload.rendering().source());
    return distinct.stream()
        .sorted(
            Comparator.comparing((Target each) -> !Environments.isProduction(each.name()))
                .thenComparing(each -> !mayBeProduction(each.stage()))
                .thenComparing(Target::name))
        .toList();
  }

  private static List<Target> qualified(List<Target> targets, Function<Workload, String> detail) {
    Map<String, Long> counts =
        targets.stream().collect(Collectors.groupingBy(Target::name, Collectors.counting()));
    return targets.stream()
        .map(each ->
            counts.getOrDefault(each.name(), 1L) == 1 || each.workloads().isEmpty()
                ? each
                : each.named(
                    "%s (%s)".formatted(each.name(), detail.apply(each.workloads().get(0))),
                    each.stage()))
        .toList();
  }

  /** The services of a Compose file are often the instances of one application. */
  private static List<Object> groupOf(Workload workload) {
    String source = workload.rendering().source();
    return workload.platform() == Platform.COMPOSE
        ? List.of(source)
        : List.of(source, workload.declaration(), workload.containers());
  }

  private boolean isForDevelopment(Workload workload) {
    String stage = stageOf(workload);
    List<String> words = Stages.wordsOf(nameOf(workload));
    if (workload.platform() == Platform.COMPOSE && stage.isEmpty()) {
      return !words.contains("stack") && !isScaledAndAlone(workload);
    } else if (!stage.isEmpty()) {
      return Environments.isDevelopmentStage(stage);
    }
    return words.stream().anyMatch(Environments::isLocalCluster)
        || (overrides(workload) && Environments.isDevelopment(nameOf(workload)));
  }

  private boolean overrides(Workload workload) {
    return all.stream().anyMatch(base -> buildsOn(workload, base));
  }

  private static boolean buildsOn(Workload workload, Workload base) {
    return workload.rendering().bases().contains(base.rendering().source());
  }

  /**
   * A kustomization can merely list the stages, and a file such as {@code values-secrets.yaml} is
   * passed together with that of production.
   */
  private boolean addsNothing(Workload workload) {
    boolean besideProduction =
        workload.platform() == Platform.HELM
            && all.stream()
                .anyMatch(other ->
                    other.scope().equals(workload.scope())
                        && Environments.isProduction(stageOf(other)));
    return stageOf(workload).isEmpty()
        && all.stream()
            .anyMatch(base ->
                buildsOn(workload, base)
                    && (besideProduction || !stageOf(base).isEmpty())
                    && base.containers().equals(workload.containers())
                    && base.instances().equals(workload.instances()));
  }

  /**
   * One stage can build on another, and both run. A base that only staging overrides is what
   * production runs with.
   */
  private boolean replaces(Workload workload, Workload base) {
    if (!buildsOn(workload, base)) {
      return false;
    } else if (stageOf(base).isEmpty()) {
      return mayBeProduction(stageOf(workload));
    }
    List<String> words = Stages.wordsOf(nameOf(workload));
    return words.containsAll(Stages.wordsOf(stageOf(base)))
        && Collections.disjoint(words, SIDE_BY_SIDE);
  }

  private static boolean mayBeProduction(String stage) {
    return stage.isEmpty() || Environments.isProduction(stage);
  }

  /** Beside a deployment for production, it scales the application only to try that out. */
  private boolean isScaledAndAlone(Workload service) {
    return all.stream()
            .anyMatch(other ->
                other.rendering().equals(service.rendering()) && other.count().number() > 1)
        && all.stream().noneMatch(other -> Environments.isProduction(stageOf(other)));
  }

  private String stageOf(Workload workload) {
    // A lone manifest is often applied to every stage, whatever namespace it was written for.
    String namespace = workload.rendering().namespace();
    Stream<String> ofNamespace =
        Stream.of(namespace)
            .filter(any ->
                all.stream()
                    .map(other -> other.rendering().namespace())
                    .anyMatch(other -> !other.isEmpty() && !other.equals(namespace)))
            .map(this::nameIn);
    return Stream.concat(segmentsOf(workload), ofNamespace)
        .filter(name -> Environments.isStage(name.replaceAll("\\d", "")))
        .findFirst()
        .orElse("");
  }

  /** The folder {@code prod/eu} is named for both its stage and its region. */
  private String nameOf(Workload workload) {
    String stage = stageOf(workload);
    String nearest = segmentsOf(workload).findFirst().orElse(UNNAMED);
    if (stage.isEmpty() || stage.equals(nearest)) {
      return nearest;
    }
    return workload.rendering().bases().isEmpty() ? stage : stage + "-" + nearest;
  }

  /** Leaves out the application's own name, since {@code live-scores} is no stage. */
  private Stream<String> segmentsOf(Workload workload) {
    return Folders.upwardsFrom(workload.rendering().source()).stream()
        .takeWhile(path -> !(module.root() + "/").startsWith(path + "/"))
        .limit(NAMING_SEGMENTS)
        .map(path -> nameIn(Folders.name(path)))
        .filter(name -> !name.isEmpty());
  }

  private String nameIn(String segment) {
    return Stages.wordsOf(withoutOwnName(segment)).stream()
        .filter(word -> !word.isEmpty() && !FILE_WORDS.contains(word))
        .collect(Collectors.joining("-"));
  }

  private String withoutOwnName(String segment) {
    return module.names().stream()
        .reduce(
            segment,
            (rest, name) ->
                rest.replaceAll("(?<![^._-])" + Pattern.quote(name) + "(?![^._-])", ""));
  }
}
