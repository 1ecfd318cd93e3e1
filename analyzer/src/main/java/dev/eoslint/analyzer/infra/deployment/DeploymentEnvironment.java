package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the deployment files of a tree set in the environment of its modules: environment variables,
 * properties that command lines set, and the files that override the packaged ones.
 *
 * <p>A variable is {@link Value.PerInstance} if any file takes it from the pod. It is known if each
 * file that runs the module sets it to the same text. A Compose file with a single instance is no
 * proof of a text, because such a file may well serve one developer; then, and wherever the files
 * for production differ, the variable is {@link Value.External}: set, but nobody knows to what.
 */
public final class DeploymentEnvironment {

  private final Map<ApplicationModule, Map<String, Value>> variables;

  private final Map<ApplicationModule, List<AttachedFile>> attached;
  private final Deferred<Set<String>> sources = new Deferred<>(this::findSources);

  private DeploymentEnvironment(
      Map<ApplicationModule, Map<String, Value>> variables,
      Map<ApplicationModule, List<AttachedFile>> attached) {
    this.variables = variables;
    this.attached = attached;
  }

  /** Returns this environment with files and variables over those of a module. */
  DeploymentEnvironment with(
      ApplicationModule module, List<AttachedFile> files, Map<String, Value> more) {
    if (files.isEmpty() && more.isEmpty()) {
      return this;
    }
    Map<String, Value> own = new HashMap<>(variables(module));
    own.putAll(more);
    Map<ApplicationModule, Map<String, Value>> allVariables = new HashMap<>(variables);
    allVariables.put(module, Map.copyOf(own));
    Map<ApplicationModule, List<AttachedFile>> allFiles = new HashMap<>(attached);
    allFiles.put(module, Stream.concat(attachedTo(module).stream(), files.stream()).toList());
    return new DeploymentEnvironment(allVariables, allFiles);
  }

  /**
   * Returns the files that a module gets in production, from the lowest to the highest precedence.
   */
  public List<AttachedFile> attachedTo(ApplicationModule module) {
    return attached.getOrDefault(module, List.of());
  }

  /**
   * Returns the paths of the files that hold those of any module. They mean nothing on their own.
   */
  public Set<String> attachedSources() {
    return sources.get();
  }

  private Set<String> findSources() {
    return attached.values().stream()
        .flatMap(List::stream)
        .flatMap(AttachedFile::sources)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the environment that workloads give to modules.
   *
   * @param running the workloads that run each module
   * @param possible workloads that may run a module; what they set is set to nobody knows what
   */
  static DeploymentEnvironment of(
      Map<ApplicationModule, List<Workload>> running,
      Map<ApplicationModule, List<Workload>> possible) {
    Map<ApplicationModule, Map<String, Value>> variables = new HashMap<>();
    running.forEach((module, workloads) -> variables.put(module, merged(workloads)));
    possible.forEach((module, workloads) -> variables.put(module, unsure(workloads)));
    return new DeploymentEnvironment(variables, Map.of());
  }

  /** Returns this environment with the variables of launch scripts that no workload sets. */
  DeploymentEnvironment withLaunched(Map<ApplicationModule, Map<String, List<Value>>> launched) {
    Map<ApplicationModule, Map<String, Value>> all = new HashMap<>(variables);
    launched.forEach(
        (module, loaded) -> {
          Map<String, Value> own = new HashMap<>(variables(module));
          loaded.forEach(
              (name, values) ->
                  own.putIfAbsent(name, withoutProof(name, merged(name, values, true))));
          all.put(module, Map.copyOf(own));
        });
    return new DeploymentEnvironment(all, attached);
  }

  /** Returns this environment on top of what the images of the modules set. */
  DeploymentEnvironment over(ModuleImages images) {
    Map<ApplicationModule, Map<String, Value>> all = new HashMap<>(variables);
    for (ApplicationModule module : images.modules()) {
      List<Map<String, Value>> launches = images.launches(module, variables(module));
      Map<String, List<Value>> byName = new HashMap<>();
      launches.forEach(
          launch ->
              launch.forEach(
                  (name, value) ->
                      byName.computeIfAbsent(name, any -> new ArrayList<>()).add(value)));
      Map<String, Value> own = new HashMap<>();
      byName.forEach(
          (name, values) -> own.put(name, merged(name, values, values.size() == launches.size())));
      all.put(module, Map.copyOf(own));
    }
    return new DeploymentEnvironment(all, attached);
  }

  /** A committed {@code .env} file holds the service's own settings, so its text is the default. */
  private static Value withoutProof(String name, Value value) {
    boolean inEnvFile =
        value.innermostOrigin().filter(site -> FileKind.DOTENV.isOf(site.file())).isPresent();
    if (value.text().isEmpty()) {
      return value;
    }
    return inEnvFile
        ? new Value.External(name, Optional.of(value), value.origins())
        : new Value.External(name, Optional.empty(), value.origins(), value.text());
  }

  private static Map<String, Value> unsure(List<Workload> workloads) {
    Map<String, Value> variables = new LinkedHashMap<>();
    workloads.stream()
        .flatMap(workload -> workload.containers().stream())
        .flatMap(container -> container.files().stream())
        .filter(file -> SpringEnvironment.reads(file.name()))
        .flatMap(file -> file.content().entries())
        .forEach(
            entry ->
                variables.put(
                    entry.key(),
                    withoutText(entry.key(), Placeholders.parse(entry.value(), entry.site()))));
    merged(workloads).forEach((name, value) -> variables.put(name, withoutText(name, value)));
    return Map.copyOf(variables);
  }

  /**
   * Returns what a variable is for the code of a module.
   *
   * @param name the name of the variable; a name with dots is a property of the command line
   * @return nothing if no file sets it
   */
  public Optional<Value> variable(ApplicationModule module, String name) {
    return Optional.ofNullable(variables(module).get(name));
  }

  /** Returns all variables that files set for the code of a module. */
  public Map<String, Value> variables(ApplicationModule module) {
    return variables.getOrDefault(module, Map.of());
  }

  private static Map<String, Value> merged(List<Workload> workloads) {
    Map<String, List<Value>> all = new LinkedHashMap<>();
    Map<String, Integer> setters = new HashMap<>();
    for (Workload workload : workloads) {
      Map<String, List<Value>> own = new LinkedHashMap<>();
      workload.containers().stream()
          .filter(container -> !ModuleMatching.isInfrastructure(container))
          .forEach(container -> collect(container.variables(), workload.isProof(), own));
      own.forEach(
          (name, values) -> {
            collect(Map.of(name, values), true, all);
            setters.merge(name, 1, Integer::sum);
          });
    }
    Map<String, Value> merged = new LinkedHashMap<>();
    all.forEach(
        (name, values) ->
            merged.put(
                name, merged(name, values, setters.getOrDefault(name, 0) == workloads.size())));
    return Map.copyOf(merged);
  }

  private static void collect(
      Map<String, List<Value>> variables, boolean proof, Map<String, List<Value>> into) {
    variables.forEach(
        (name, values) -> {
          List<Value> known = into.computeIfAbsent(name, unused -> new ArrayList<>());
          values.forEach(value -> known.add(proof ? value : withoutProof(name, value)));
        });
  }

  private static Value withoutText(String name, Value value) {
    return value.text().isPresent()
        ? new Value.External(name, Optional.empty(), value.origins())
        : value;
  }

  private static Value merged(String name, List<Value> values, boolean setByAll) {
    Optional<Value> perInstance =
        values.stream().filter(value -> value.hasPart(Value.PerInstance.class)).findFirst();
    if (perInstance.isPresent()) {
      return perInstance.get();
    }
    Value first = values.get(0);
    boolean same = setByAll && values.stream().allMatch(first::sameMeaning);
    return same ? first : new Value.External(name, Optional.empty(), first.origins());
  }
}
