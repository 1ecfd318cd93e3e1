package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.Workload.Platform;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts an environment together from the image, the launch scripts, the workload, a config server
 * and the files that the user has named.
 *
 * @param launched the variables of launch scripts
 * @param matched the module of each workload whose code is in the tree
 * @param possible the workloads that may run an application which none certainly does
 */
record EnvironmentAssembly(
    ModuleImages images,
    ServedConfiguration served,
    Map<ApplicationModule, Map<String, List<Value>>> launched,
    Map<Workload, ApplicationModule> matched,
    Map<ApplicationModule, List<Workload>> possible) {

  List<Environment> of(ApplicationModule module, List<Target> targets) {
    return targets.stream()
        .map(target ->
            new Environment(
                target.name(),
                target.stage(),
                target.source(),
                deployments(module, target, targets),
                target.inCompose(),
                variables(module, target),
                unset(module, target),
                files(module, target),
                activation(target, targets),
                target.workloads().stream()
                    .filter(any -> target.inProduction())
                    .flatMap(each -> each.rendering().unrendered().stream())
                    .toList()))
        .toList();
  }

  private List<Deployment> deployments(ApplicationModule module, Target target, List<Target> all) {
    return target.workloads().stream()
        .filter(workload -> matched.containsKey(workload) || !target.stated().isEmpty())
        .map(workload ->
            workload.asDeployment(
                Optional.of(module),
                target.inProduction()
                    && !mayBeOfDeveloper(workload, target)
                    && !hasTwin(workload, target, all)))
        .toList();
  }

  /**
   * Returns whether a workload is in a Compose file that names no stage and is no stack file of
   * Swarm. Such a file can show that several instances run, but not that production has only one.
   */
  private static boolean mayBeOfDeveloper(Workload workload, Target target) {
    List<String> words = Stages.wordsOf(Folders.name(workload.rendering().source()));
    return workload.platform() == Platform.COMPOSE
        && target.stage().isEmpty()
        && target.stated().isEmpty()
        && (!words.contains("stack") || words.contains("compose"));
  }

  /**
   * Two workloads that differ only in name, such as blue and green, overlap however each is
   * updated.
   */
  private static boolean hasTwin(Workload workload, Target target, List<Target> all) {
    return all.stream()
        .filter(other -> !other.equals(target) && other.stage().equals(target.stage()))
        .flatMap(other -> other.workloads().stream())
        .anyMatch(other ->
            other.scope().equals(workload.scope())
                && !other.name().equals(workload.name())
                && textsOf(other).equals(textsOf(workload)));
  }

  private static Map<String, String> textsOf(Workload workload) {
    return WorkloadVariables.of(workload.containers(), true).entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().display()));
  }

  private Map<String, Value> variables(ApplicationModule module, Target target) {
    Map<String, Value> deployed =
        target.workloads().isEmpty()
            ? WorkloadVariables.unsure(containers(module, possible.getOrDefault(module, List.of())))
            : WorkloadVariables.of(containers(module, target.workloads()), target.inProduction());
    if (!target.inProduction()) {
      launched
          .getOrDefault(module, Map.of())
          .forEach((name, values) ->
              deployed.putIfAbsent(name, WorkloadVariables.withoutProof(name, values)));
    } else if (!target.inCompose()) {
      deployed.put(SpringEnvironment.KUBERNETES_VARIABLE, Value.unknown());
    }
    List<Map<String, Value>> launches = images.launches(module, target, deployed);
    Map<String, Value> all = launches.isEmpty() ? deployed : WorkloadVariables.agreed(launches);
    target.stated().forEach(file -> all.putAll(file.variables()));
    return Map.copyOf(all);
  }

  private Map<String, Set<String>> unset(ApplicationModule module, Target target) {
    Map<String, Set<String>> unset = new HashMap<>();
    List<Workload> siblings =
        matched.entrySet().stream()
            .filter(each -> target.inProduction() && each.getValue().equals(module))
            .map(Map.Entry::getKey)
            .toList();
    for (WorkloadContainer container : containers(module, siblings)) {
      for (Map.Entry<String, List<Value>> variable : container.variables().entrySet()) {
        Set<String> files = unset.computeIfAbsent(variable.getKey(), first -> new HashSet<>());
        variable.getValue().stream()
            .flatMap(value -> value.origins().stream())
            .map(Site::file)
            .forEach(files::add);
      }
    }
    containers(module, target.workloads())
        .forEach(container -> unset.keySet().removeAll(container.variables().keySet()));
    return unset;
  }

  private List<AttachedFile> files(ApplicationModule module, Target target) {
    Stream<AttachedFile> mounted =
        containers(module, target.inProduction() ? target.workloads() : List.of()).stream()
            .filter(container -> !container.files().isEmpty())
            .flatMap(container ->
                new MountedConfiguration(
                        container.workingFolder().or(() -> images.workingFolder(module)),
                        served.importedConfigMap(module),
                        images.mayNameLocations(module))
                    .of(container));
    return Stream.of(
            mounted,
            served.of(module, variables(module, target)).stream(),
            target.stated().stream().flatMap(file -> file.attached().stream()))
        .flatMap(Function.identity())
        .toList();
  }

  /** The application's container has its name, or else comes before the sidecars. */
  private static List<WorkloadContainer> containers(
      ApplicationModule module, List<Workload> workloads) {
    Comparator<WorkloadContainer> byName =
        Comparator.comparing(container ->
            module.names().contains(container.name())
                || container
                    .image()
                    .map(ImageName::name)
                    .filter(module.names()::contains)
                    .isPresent());
    return workloads.stream()
        .flatMap(workload ->
            workload.containers().stream()
                .filter(container -> !ModuleMatching.isInfrastructure(container))
                .max(byName)
                .stream())
        .toList();
  }

  /** Where one stage names its profiles and the next does not, that one runs without them. */
  private static ProfileActivation activation(Target target, List<Target> all) {
    if (!target.inProduction()) {
      return target.stated().stream().anyMatch(StatedFile::activatesProfiles)
          ? ProfileActivation.IF_NAMED
          : ProfileActivation.OPEN;
    }
    Workload own = target.workloads().get(0);
    boolean complete =
        !target.stage().isEmpty()
            && own.rendering().unrendered().isEmpty()
            && all.stream()
                .flatMap(each -> each.workloads().stream())
                .filter(other ->
                    other.platform() == own.platform() && other.scope().equals(own.scope()))
                .flatMap(other -> other.containers().stream())
                .anyMatch(container ->
                    container.variables().keySet().stream().anyMatch(ProfileActivation::isBy));
    return complete ? ProfileActivation.COMPLETE : ProfileActivation.IF_NAMED;
  }
}
