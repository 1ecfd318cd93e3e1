package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out the environments of a tree's modules from its deployment files and the settings. */
public final class DeploymentReader {
  /** Each costs a run of the rules, even if it shares the analysis of another. */
  private static final int MOST_ENVIRONMENTS = 128;

  private final ConfigurationFiles files;
  private final Modules modules;
  private final StatedConfiguration stated;
  private final List<CoverageGap> gaps = new ArrayList<>();

  private DeploymentReader(ConfigurationFiles files, Modules modules, StatedConfiguration stated) {
    this.files = files;
    this.modules = modules;
    this.stated = stated;
  }

  /**
   * Reads the deployment files of a tree without those of tests, and the files that the user has
   * named.
   */
  public static Deployments read(
      ConfigurationFiles files, Modules modules, List<RuntimeFacts.Configuration> named) {
    return new DeploymentReader(files, modules, new StatedConfiguration(files, modules, named))
        .read();
  }

  private Deployments read() {
    EnvFiles envFiles = new EnvFiles(files, modules);
    WorkloadReader reader = new WorkloadReader(files, envFiles);
    List<Workload> workloads =
        reader.read().stream().filter(each -> !stated.renders(each)).toList();
    Map<Workload, ApplicationModule> matched = ModuleMatching.match(workloads, modules);
    List<Workload> unmatched =
        workloads.stream().filter(each -> !matched.containsKey(each)).toList();
    Map<Workload, ApplicationModule> configuring = new LinkedHashMap<>(matched);
    withoutCode(workloads)
        .forEach(each -> configuring.putIfAbsent(each, modules.owning(each.declaration().file())));
    Map<ApplicationModule, List<Target>> targets = targets(configuring);
    ModuleImages images = new ModuleImages(files, modules, configuring.keySet());
    EnvironmentAssembly assembly =
        new EnvironmentAssembly(
            images,
            new ServedConfiguration(files, modules),
            envFiles.launched(),
            matched,
            ModuleMatching.byOnlyApplication(unmatched, modules));
    Map<ApplicationModule, List<Environment>> environments = new LinkedHashMap<>();
    targets.forEach((module, own) -> environments.put(module, assembly.of(module, own)));
    return new Deployments(
        environments,
        Stream.concat(
                GeneratedDeployments.of(files, modules).stream(),
                unmatched.stream().map(each -> each.asDeployment(Optional.empty(), false)))
            .toList(),
        superseded(configuring.keySet(), reader.overridden(), targets),
        reader.deploymentOnly(workloads),
        stated.files(),
        reader.containers(),
        Stream.of(reader.gaps().stream(), envFiles.gaps(), images.gaps(), gaps.stream())
            .flatMap(each -> each)
            .toList(),
        stated.errors());
  }

  private Map<ApplicationModule, List<Target>> targets(Map<Workload, ApplicationModule> matched) {
    Map<ApplicationModule, List<Workload>> running = new LinkedHashMap<>();
    matched.forEach((workload, module) ->
        running.computeIfAbsent(module, first -> new ArrayList<>()).add(workload));
    Map<ApplicationModule, List<Target>> targets = new LinkedHashMap<>();
    Map<ApplicationModule, List<List<Target>>> ofUsers = new HashMap<>();
    for (ApplicationModule module :
        Stream.concat(modules.all().stream(), running.keySet().stream()).distinct().toList()) {
      List<Target> own =
          limited(
              stated.over(
                  module, new Targets(module, running.getOrDefault(module, List.of())).list()));
      targets.put(module, own);
      if (!own.equals(List.of(Target.unseen(List.of())))) {
        modules
            .deployedWith(module)
            .forEach(part -> ofUsers.computeIfAbsent(part, first -> new ArrayList<>()).add(own));
      }
    }
    ofUsers.forEach(
        (part, all) -> targets.replace(part, List.of(Target.unseen(List.of())), ofLibrary(all)));
    return targets;
  }

  /**
   * A library runs wherever its applications do. With several, only what they agree on is known.
   */
  private static List<Target> ofLibrary(List<List<Target>> ofUsers) {
    if (ofUsers.size() == 1) {
      return ofUsers.get(0);
    }
    List<Target> all = ofUsers.stream().flatMap(List::stream).toList();
    return List.of(
        new Target(
            "",
            "",
            all.stream().allMatch(Target::inProduction),
            all.stream().flatMap(each -> each.workloads().stream()).toList(),
            List.of()));
  }

  /** Returns the first environments, and leaves one gap for all others, at the first of those. */
  private List<Target> limited(List<Target> targets) {
    if (targets.size() > MOST_ENVIRONMENTS) {
      Target first = targets.get(MOST_ENVIRONMENTS);
      gaps.add(
          new SkippedEnvironments(first.name(), first.source(), targets.size() - MOST_ENVIRONMENTS)
              .gap(MOST_ENVIRONMENTS, ""));
    }
    return targets.stream().limit(MOST_ENVIRONMENTS).toList();
  }

  private static Set<Site> superseded(
      Set<Workload> matched, Set<Site> overridden, Map<ApplicationModule, List<Target>> targets) {
    Set<Site> sites =
        matched.stream()
            .flatMap(Workload::settingSites)
            .collect(Collectors.toCollection(HashSet::new));
    sites.addAll(overridden);
    targets.values().stream()
        .flatMap(List::stream)
        .flatMap(target -> target.workloads().stream())
        .flatMap(Workload::settingSites)
        .forEach(sites::remove);
    return sites;
  }

  /** In a tree of settings alone, the variables of its only image are among these settings. */
  private List<Workload> withoutCode(List<Workload> workloads) {
    List<Workload> own =
        workloads.stream()
            .filter(workload ->
                !workload.containers().stream().allMatch(ModuleMatching::isInfrastructure))
            .toList();
    long programs =
        own.stream()
            .map(
                each -> List.of(each.build(), each.images().stream().map(ImageName::name).toList()))
            .distinct()
            .count();
    return modules.withSources().isEmpty() && programs == 1 ? own : List.of();
  }
}
