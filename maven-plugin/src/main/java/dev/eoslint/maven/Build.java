package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.maven.BuildModule.Role;
import dev.eoslint.reports.ReportFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;

/** What the goal asks Maven about the build that it runs in. */
final class Build {

  private static final String SHARED = Build.class.getName();

  private final MavenSession session;
  private final MojoExecution execution;
  private final ProjectDependenciesResolver resolver;

  Build(MavenSession session, MojoExecution execution, ProjectDependenciesResolver resolver) {
    this.session = session;
    this.execution = execution;
    this.resolver = resolver;
  }

  /** Returns the version of this plugin. */
  String toolVersion() {
    return execution.getVersion();
  }

  /** Returns whether the user called the goal itself, rather than a phase. */
  boolean isCalledByName() {
    return execution.getSource() == MojoExecution.Source.CLI;
  }

  /**
   * Notes that the current module has got to the goal, and returns whether a module with Kotlin
   * code has yet to. That one will see more of the project.
   */
  boolean arrivesBeforeKotlin() {
    Set<String> arrived = stateOfExecution("arrived", ConcurrentHashMap.newKeySet());
    arrived.add(session.getCurrentProject().getId());
    return session.getProjects().stream()
        .filter(project -> new KotlinCompilation(project).exists() && compilesAndRuns(project))
        .anyMatch(project -> !arrived.contains(project.getId()));
  }

  /**
   * Returns a value that the modules share in this execution. A module can have a class loader of
   * its own, so a value with classes of the plugin needs one of them as its key.
   */
  @SuppressWarnings("unchecked")
  <T> T stateOfExecution(Object key, T initial) {
    return (T)
        shared()
            .computeIfAbsent(
                List.of(key, execution.getGoal(), execution.getExecutionId()), first -> initial);
  }

  private boolean compilesAndRuns(MavenProject project) {
    if (isCalledByName()) {
      return !execution.getMojoDescriptor().isAggregator()
          && roles().roleOf(project) == Role.REPORTS
          && session.getGoals().stream().anyMatch(goal -> !goal.contains(":"));
    }
    Optional<String> phase = phaseIn(project);
    return phase.isPresent() && phase.equals(phaseIn(session.getCurrentProject()));
  }

  private Optional<String> phaseIn(MavenProject project) {
    return Stream.ofNullable(project.getPlugin(execution.getPlugin().getKey()))
        .filter(plugin -> execution.getPlugin().getVersion().equals(plugin.getVersion()))
        .flatMap(plugin -> plugin.getExecutions().stream())
        .filter(each -> each.getId().equals(execution.getExecutionId()))
        .filter(each -> each.getGoals().contains(execution.getGoal()))
        .filter(each -> !binding().skips(each, project))
        .map(each ->
            Objects.requireNonNullElse(each.getPhase(), execution.getMojoDescriptor().getPhase()))
        .findFirst();
  }

  /** Returns the modules whose Kotlin code this build has compiled so far. */
  List<String> compiledKotlin() {
    return session.getProjects().stream()
        .filter(project -> new KotlinCompilation(project).isDone())
        .map(MavenProject::getId)
        .toList();
  }

  /** Returns whether a module of the build has Kotlin code that is not compiled yet. */
  boolean awaitsKotlin() {
    return session.getProjects().stream()
        .map(KotlinCompilation::new)
        .anyMatch(KotlinCompilation::isPending);
  }

  /** Returns whether the build goes on to a check, as {@code mvn test} does not. */
  boolean willCheck() {
    Phases phases = phases();
    return (isCalledByName() && phases.tasks().stream().anyMatch(task -> task.endsWith(":check")))
        || session.getProjects().stream()
            .flatMap(project -> binding().phasesIn(project).stream())
            .anyMatch(phases::reach);
  }

  private Phases phases() {
    String byDefault =
        Objects.requireNonNullElse(session.getTopLevelProject().getDefaultGoal(), "");
    return new Phases(
        session.getGoals().isEmpty() ? List.of(byDefault.split("\\s+")) : session.getGoals());
  }

  BuildEnd end() {
    return new BuildEnd(shared(), session.getRequest());
  }

  boolean failsFast() {
    return MavenExecutionRequest.REACTOR_FAIL_FAST.equals(session.getReactorFailureBehavior());
  }

  /** Returns how to call a goal by name: Maven needs the prefix declared in every module. */
  String goalPrefix() {
    GoalBinding binding = binding();
    return session.getProjects().stream().allMatch(binding::isDeclaredIn)
        ? ModuleLog.PREFIX
        : execution.getPlugin().getKey() + ":" + toolVersion();
  }

  /** Returns whether another module speaks for this one. */
  boolean leavesToOthers(MavenProject project) {
    return roles().roleOf(project) == Role.LEAVES_TO_OTHERS;
  }

  /**
   * Returns the modules that Maven has installed before any check. It builds a root POM last if no
   * module inherits from it.
   */
  List<String> installedUnchecked() {
    MavenProject current = session.getCurrentProject();
    if (isCalledByName() || !phases().reach("install") || current.getModules().isEmpty()) {
      return List.of();
    }
    return session.getProjects().stream()
        .takeWhile(project -> roles().roleOf(project) != Role.REPORTS)
        .filter(this::leavesToOthers)
        .map(MavenProject::getArtifactId)
        .toList();
  }

  private ModuleRoles roles() {
    return new ModuleRoles(session, binding());
  }

  private GoalBinding binding() {
    return new GoalBinding(
        execution.getPlugin().getKey(), isCalledByName(), session.getUserProperties());
  }

  /** Returns the folder of the project that the user started Maven on. */
  Path startFolder() {
    return Path.of(session.getExecutionRootDirectory()).toAbsolutePath().normalize();
  }

  /** Returns where the project that the user started Maven on keeps what is built. */
  Path outputFolder() {
    MavenProject top =
        session.getAllProjects().stream()
            .filter(MavenProject::isExecutionRoot)
            .findFirst()
            .orElseGet(session::getTopLevelProject);
    return Path.of(top.getBuild().getDirectory()).toAbsolutePath().normalize();
  }

  /** Protects a report from {@code clean}, which is already over for the current module. */
  void keep(Path report, Log log) {
    if (!report.startsWith(session.getCurrentProject().getBuild().getDirectory())) {
      ReportKeeper.keep(report, session.getRequest(), log);
    }
  }

  /**
   * Returns all modules, those that are built in the order in which Maven builds them.
   *
   * @throws MojoExecutionException when the folder of a module cannot be found
   */
  Reactor reactor() throws MojoExecutionException {
    return reactor(/* transitive= */ true);
  }

  private Reactor reactor(boolean transitive) throws MojoExecutionException {
    List<BuildModule> modules = new ArrayList<>();
    for (MavenProject project : session.getProjects()) {
      modules.add(module(project));
    }
    for (MavenProject project : session.getAllProjects()) {
      if (!session.getProjects().contains(project)) {
        modules.add(module(project));
      }
    }
    try {
      return new Reactor(
          modules,
          new ModuleResolver(session, resolver, new Resolutions(shared())).resolveAll(transitive),
          parentFolders());
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  /**
   * Returns the jars of all modules, also of those that are not built: a part of the build must
   * find what the whole finds.
   *
   * @throws MojoExecutionException when the folder of a module cannot be found
   */
  BuildLibraries libraries() throws MojoExecutionException {
    return libraries("jars", projects(), classPaths());
  }

  /** Returns the jars of some modules, without the frameworks that are never read. */
  BuildLibraries unknownLibraries(List<MavenProject> modules) throws MojoExecutionException {
    return libraries("unknown jars", modules, classPaths().withoutKnownFrameworks());
  }

  private ClassPathResolver classPaths() {
    return new ClassPathResolver(
        session.getRepositorySession(), resolver, ModuleResolver.artifactsOf(session));
  }

  private BuildLibraries libraries(String name, List<MavenProject> modules, ClassPathResolver jars)
      throws MojoExecutionException {
    Map<Path, List<MavenProject>> projects = byFolder(modules);
    Resolutions known = new Resolutions(shared());
    return new BuildLibraries(
        folder ->
            projects.getOrDefault(folder, List.of()).stream()
                .flatMap(project -> known.once(name, project, jars::of).stream())
                .distinct()
                .toList(),
        cacheFolder());
  }

  /** Returns all modules, also those that are not built. */
  List<MavenProject> projects() {
    return session.getAllProjects();
  }

  /** Returns the modules whose findings this build reports. */
  List<MavenProject> reportedProjects() {
    ModuleRoles roles = roles();
    return projects().stream().filter(each -> roles.roleOf(each) != Role.KEEPS_SILENT).toList();
  }

  /** Groups modules by their folders, as the analysis names them. */
  static Map<Path, List<MavenProject>> byFolder(List<MavenProject> modules)
      throws MojoExecutionException {
    Map<Path, List<MavenProject>> projects = new HashMap<>();
    for (MavenProject project : modules) {
      projects.computeIfAbsent(folderOf(project), first -> new ArrayList<>()).add(project);
    }
    return projects;
  }

  /** Returns whether a module of the build asks its check for a report in this format. */
  boolean asksFor(ReportFormat format) {
    ConfiguredFormats formats =
        new ConfiguredFormats(
            execution.getPlugin().getKey(),
            List.of(session.getUserProperties(), session.getSystemProperties()));
    return session.getProjects().stream().anyMatch(module -> formats.include(format, module));
  }

  /** Returns where the results of this plugin are kept. */
  CacheLocation resultCache() {
    return new CacheLocation(cacheFolder(), PluginClassPath.ownJars());
  }

  /** Returns the inputs of a check, with only the dependencies that the POMs declare. */
  CheckInputs checkInputs(AnalysisOptions options) throws MojoExecutionException {
    // Maven's classes read the POMs for the analysis, so its version counts.
    String maven = session.getSystemProperties().getProperty("maven.version", "");
    return new CheckInputs(reactor(/* transitive= */ false), startFolder(), options, maven);
  }

  /** The local repository outlives {@code mvn clean}, and build servers keep it between runs. */
  private Optional<Path> cacheFolder() {
    Path repository = session.getRepositorySession().getLocalRepository().getBasedir().toPath();
    return "off".equals(session.getSystemProperties().getProperty("env.EOSLINT_CACHE"))
        ? Optional.empty()
        : Optional.of(repository.toAbsolutePath().resolve(".cache/eoslint"));
  }

  /** A parent from a repository has no file, or one that ends in {@code .pom}. */
  private List<Path> parentFolders() throws MojoExecutionException {
    List<Path> folders = new ArrayList<>();
    MavenProject parent = session.getTopLevelProject().getParent();
    while (parent != null
        && parent.getFile() != null
        && !parent.getFile().getName().endsWith(".pom")) {
      folders.add(folderOf(parent));
      parent = parent.getParent();
    }
    return folders;
  }

  private BuildModule module(MavenProject project) throws MojoExecutionException {
    return new BuildModule(
        project.getId(),
        folderOf(project),
        roles().roleOf(project),
        roles().kindOf(project),
        new KotlinCompilation(project).isPending());
  }

  /** Links are resolved, as in the paths of the analysis. */
  private static Path folderOf(MavenProject project) throws MojoExecutionException {
    try {
      return Disk.realPath(project.getBasedir().toPath());
    } catch (IOException failure) {
      throw unreadable(failure);
    }
  }

  private static MojoExecutionException unreadable(IOException failure) {
    return new MojoExecutionException(
        "The folder of a module cannot be read: " + failure.getMessage(), failure);
  }

  /**
   * Returns what the modules of this build share: the same map for all of them, also when they are
   * built at once or load the plugin in class loaders of their own. Whoever uses it holds its lock.
   */
  Map<Object, Object> shared() {
    MavenProject top = session.getTopLevelProject();
    // Maven may create the context of a plugin twice when two modules ask for it at once.
    synchronized (top) {
      Map<String, Object> context =
          session.getPluginContext(execution.getMojoDescriptor().getPluginDescriptor(), top);
      @SuppressWarnings("unchecked")
      Map<Object, Object> shared =
          (Map<Object, Object>) context.computeIfAbsent(SHARED, _ -> new ConcurrentHashMap<>());
      return shared;
    }
  }
}
