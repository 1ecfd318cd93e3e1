package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.source.Reachable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The modules of the tree: folders with a build file, folders with {@code src/main/java}, and the
 * root, which owns whatever no other module does.
 */
public final class Modules {

  private final List<ApplicationModule> all;
  private final Map<String, ApplicationModule> byRoot = new HashMap<>();
  private final List<ApplicationModule> withSources;
  private final List<ApplicationModule> applications;
  private final Map<String, List<ApplicationModule>> applicationsBelow = new HashMap<>();
  private final BuildFiles buildFiles;
  private final Set<ApplicationModule> services;
  private final Map<ApplicationModule, Set<ApplicationModule>> parts = new HashMap<>();

  /**
   * Creates the modules of a tree.
   *
   * @param modules all modules, one of them at the root
   * @param withSources those that hold Java code other than tests
   * @param dependencies which modules each module is built with directly
   * @param services those that start a process although others depend on them
   */
  Modules(
      List<ApplicationModule> modules,
      Set<ApplicationModule> withSources,
      Map<ApplicationModule, Set<ApplicationModule>> dependencies,
      Set<ApplicationModule> services,
      BuildFiles buildFiles) {
    this.services = services;
    this.buildFiles = buildFiles;
    this.all = modules.stream().sorted(Comparator.comparing(ApplicationModule::root)).toList();
    all.forEach(module -> byRoot.put(module.root(), module));
    this.withSources = all().stream().filter(withSources::contains).toList();
    modules.forEach(module -> parts.put(module, reachable(module, dependencies)));
    this.applications = withoutLibraries();
    for (ApplicationModule application : applications) {
      for (String folder : Folders.upwardsFrom(application.root())) {
        applicationsBelow.computeIfAbsent(folder, first -> new ArrayList<>()).add(application);
      }
    }
  }

  private List<ApplicationModule> withoutLibraries() {
    Set<ApplicationModule> libraries = new HashSet<>();
    for (ApplicationModule user : withSources) {
      partsOf(user).stream().filter(part -> !part.equals(user)).forEach(libraries::add);
    }
    return withSources.stream().filter(module -> !libraries.contains(module)).toList();
  }

  private static Set<ApplicationModule> reachable(
      ApplicationModule module, Map<ApplicationModule, Set<ApplicationModule>> dependencies) {
    return Reachable.from(List.of(module), each -> dependencies.getOrDefault(each, Set.of()));
  }

  /** Finds the modules of a tree. */
  public static Modules of(BuildFiles buildFiles, ConfigurationFiles files) {
    return new ModuleDiscovery(buildFiles, files).modules();
  }

  /** Returns this graph with more dependencies. */
  public Modules with(Map<ApplicationModule, Set<ApplicationModule>> more) {
    if (more.isEmpty()) {
      return this;
    }
    Map<ApplicationModule, Set<ApplicationModule>> dependencies = new HashMap<>(parts);
    more.forEach((module, added) -> {
      Set<ApplicationModule> used = new LinkedHashSet<>(partsOf(module));
      used.addAll(added);
      dependencies.put(module, used);
    });
    return new Modules(all, Set.copyOf(withSources), dependencies, services, buildFiles);
  }

  /** Returns this graph with the dependencies marked that start a process of their own. */
  public Modules withServices(Predicate<ApplicationModule> launches) {
    Set<ApplicationModule> found = new HashSet<>(withSources);
    applications.forEach(found::remove);
    found.removeIf(launches.negate());
    return found.isEmpty()
        ? this
        : new Modules(all, Set.copyOf(withSources), parts, found, buildFiles);
  }

  /** Returns whether {@code module} starts a process although others depend on it. */
  public boolean isService(ApplicationModule module) {
    return services.contains(module);
  }

  /**
   * Returns {@code module} and its libraries. A service that it depends on has its own replicas.
   */
  public List<ApplicationModule> deployedWith(ApplicationModule module) {
    return partsOf(module).stream()
        .filter(part -> part.equals(module) || !isService(part))
        .toList();
  }

  /** Returns false for a project that only holds applications together, and ships no resources. */
  public boolean isPackaged(ApplicationModule module) {
    return applicationsIn(module.root()).isEmpty()
        || buildFiles.projectsIn(module.root()).stream().noneMatch(BuildProject::aggregator);
  }

  /** Returns the innermost module that {@code file} belongs to. */
  public ApplicationModule owning(String file) {
    for (String folder = Folders.parent(file); !folder.isEmpty(); folder = Folders.parent(folder)) {
      ApplicationModule module = byRoot.get(folder);
      if (module != null) {
        return module;
      }
    }
    return Objects.requireNonNull(byRoot.get(""), "There is no root module.");
  }

  /** Returns the modules whose folders contain {@code module}, innermost first. */
  public List<ApplicationModule> enclosing(ApplicationModule module) {
    List<ApplicationModule> enclosing = new ArrayList<>();
    ApplicationModule current = module;
    while (!current.root().isEmpty()) {
      current = owning(current.root());
      enclosing.add(current);
    }
    return enclosing;
  }

  /** Returns all modules, in the order of their folders. */
  public List<ApplicationModule> all() {
    return all;
  }

  /**
   * Returns the modules that hold or use Java code other than tests, in the order of their folders.
   * A project that only holds others together is none of them.
   */
  public List<ApplicationModule> withSources() {
    return withSources;
  }

  /**
   * Returns the modules with Java code that no other one with Java code is built with: what is
   * deployed, as far as build files tell. In the order of their folders.
   */
  public List<ApplicationModule> applications() {
    return applications;
  }

  /** Returns the applications in and below a folder. */
  public List<ApplicationModule> applicationsIn(String folder) {
    return Collections.unmodifiableList(applicationsBelow.getOrDefault(folder, List.of()));
  }

  /**
   * Returns the project that an infrastructure file belongs to: the innermost folder around it that
   * holds an application. So the file means the same in a monorepo as in a repository of that
   * folder.
   */
  public ApplicationModule projectOf(String file) {
    String folder =
        Folders.upwardsFrom(file).stream()
            .filter(applicationsBelow::containsKey)
            .findFirst()
            .orElse("");
    return byRoot.getOrDefault(folder, new ApplicationModule(folder, List.of()));
  }

  /** Returns the libraries of {@code module} and of the modules it depends on. */
  public ModuleDependencies dependenciesOf(ApplicationModule module) {
    return buildFiles.dependenciesOf(partsOf(module));
  }

  /** Returns the modules whose code runs when {@code module} runs: itself and what it uses. */
  public Set<ApplicationModule> partsOf(ApplicationModule module) {
    return parts.getOrDefault(module, Set.of(module));
  }

  /** Graphs are equal if the same reading of the build files gave the same modules and edges. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Modules graph
        && buildFiles.equals(graph.buildFiles)
        && all.equals(graph.all)
        && withSources.equals(graph.withSources)
        && services.equals(graph.services)
        && parts.equals(graph.parts);
  }

  @Override
  public int hashCode() {
    return all.hashCode();
  }
}
