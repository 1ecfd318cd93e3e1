package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.maven.SharedAnalyses.Shared;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.ReportNotWritable;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.reports.cache.Transcript;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.RepositorySystem;
import org.jspecify.annotations.Nullable;
import org.sonatype.plexus.build.incremental.BuildContext;

/**
 * Finds what breaks exactly-once semantics and delivery guarantees in the Kafka application that
 * the modules of the build make up, and fails the build.
 *
 * <p>The application is everything below the root of the project: the nearest folder, from the
 * common folder of the modules upwards, that holds a settings file, <code>.git</code> or <code>.mvn
 * </code> and is no service of a larger project, or else the folder of the outermost local parent
 * POM. It is analyzed once, by the first module that runs the goal, from the sources as they lie on
 * disk. Only Kotlin needs to be compiled, so each Kotlin module analyzes again. Maven downloads the
 * jars of dependencies, unless <code>
 * readLibraries</code> is false. So a producer in one module and its consumer in another are seen
 * together, also when Maven builds modules in parallel or only some of them.
 *
 * <p>The analysis runs in a JVM of its own, which the goal <code>start</code> can begin early.
 *
 * <p>Each module waits for the result. An application then fails on the findings that harm it,
 * wherever their lines are, and a library on those in its own files. Findings of a module that does
 * not know this plugin are reported by the first module that runs the goal. A module that skips the
 * goal, or binds it to the phase <code>none</code>, reports nothing; neither does a module that is
 * not part of the build, as with <code>-pl</code>. Their sources are analyzed all the same.
 *
 * <p>The reports hold the findings of all modules. They are written before the first module can
 * fail. A module that fails also logs the findings of the modules after it. Modules may differ in
 * <code>skip</code>, <code>failOn</code>, <code>failOnGaps</code>, <code>
 * failOnIncomplete</code> and in where reports go; what concerns the analysis must be the same for
 * all of them and belongs in the parent POM or in the settings file.
 */
@Mojo(name = "check", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class CheckMojo extends GateMojo {

  static final String SKIP_PROPERTY = "eoslint.skip";
  private static final String INSTALLED_UNCHECKED =
      "These modules do not inherit the plugin, so they are installed before this check: %s. Add it to their POMs.";

  private final MavenProject project;
  private final MojoExecution execution;
  private final Build build;
  private final BuildContext context;

  /**
   * Skips the goal: the module reports nothing.
   *
   * @since 0.1.0
   */
  @Parameter(property = SKIP_PROPERTY, defaultValue = "false")
  private boolean skip;

  /**
   * The lowest severity that fails the build: <code>error</code>, <code>warning</code>, <code>info
   * </code> or <code>never</code>; what the settings file says, else <code>warning</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.failOn")
  private @Nullable String failOn;

  /**
   * The SARIF report, relative to the folder where Maven starts; <code>eoslint/eoslint.sarif</code>
   * in the build directory of the project there when it is not set.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.sarifFile")
  private @Nullable String sarifFile;

  /**
   * The JSON report, relative to the folder where Maven starts; none is written when it is not set.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.jsonFile")
  private @Nullable String jsonFile;

  /**
   * More reports, each as <code>NAME</code> or <code>NAME=FILE</code>: text, json, sarif, github,
   * markdown, gitlab, checkstyle, junit, sonar or html. A file is relative to the folder where
   * Maven starts, and defaults to one in <code>target/eoslint</code>. <code>github</code> and
   * <code>
   * NAME=-</code> are also printed.
   *
   * @since 0.1.0
   */
  @Parameter(property = ConfiguredFormats.PROPERTY)
  private List<String> formats = new ArrayList<>();

  /**
   * Whether a file of the module that could not be analyzed fails the build. Defaults to the
   * settings file. Without it, such a file fails unless a comment accepts it as not checked.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.failOnIncomplete")
  private @Nullable Boolean failOnIncomplete;

  /**
   * Whether the build fails if a whole file or Kafka client of the module was not checked, such as
   * Kafka code in an unsupported language. Defaults to the settings file, or else <code>false
   * </code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.failOnGaps")
  private @Nullable Boolean failOnGaps;

  /**
   * Whether the log also lists the infos, and all else that fails no build. Otherwise it only
   * counts them. The reports always hold all.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.showInfos", defaultValue = "false")
  private boolean showInfos;

  /** Creates the goal for one execution in one project. */
  @Inject
  public CheckMojo(
      MavenSession session,
      MavenProject project,
      MojoExecution execution,
      ProjectDependenciesResolver resolver,
      RepositorySystem repositories,
      BuildContext context) {
    super(new LayoutLibrary(repositories, session, execution));
    this.project = project;
    this.execution = execution;
    this.build = new Build(session, execution, resolver);
    this.context = context;
  }

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    if (skip) {
      getLog().info("eoslint is skipped.");
    } else if (IdeMarkers.areShownBy(context)) {
      mark();
    } else if (!build.leavesToOthers(project)) {
      // In a parallel build, the lines of modules must not mix, nor one end the analysis of
      // another.
      synchronized (build.stateOfExecution("turn", new Object())) {
        check();
      }
    }
  }

  private void check() throws MojoExecutionException, MojoFailureException {
    ModuleOptions gate =
        new ModuleOptions(
            ParameterWord.read("failOn", failOn, FailingLevel.words(), FailingLevel::of),
            Optional.ofNullable(failOnGaps),
            Optional.ofNullable(failOnIncomplete));
    ReportTargets targets = targets();
    boolean seesAll = !build.arrivesBeforeKotlin();
    Shared shared = analysis();
    BuildCheck check = shared.analysis();
    check.recordClassPaths(shared.fresh());
    check.get(new GoalOutput.Checked());
    ReportOptions options =
        new ReportOptions(
            build.toolVersion(), build.startFolder(), /* listGaps= */ false, Commands.MAVEN);
    List<ReportNotWritable> unwritten =
        targets.write(check, options, gate, file -> build.keep(file, getLog()));
    OutputStream console = StandardOutput.of(System.getProperties());
    if (seesAll) {
      targets.print(check, options, gate, console);
    }
    LoggedEntries logged =
        new LoggedEntries(
            build.stateOfExecution("logged", new HashSet<>()),
            build.stateOfExecution("standIns", new HashMap<>()),
            showInfos || getLog().isDebugEnabled());
    Transcript own = logged.takeNew(check.get(new GoalOutput.Findings(project.getId(), gate)));
    PassedModules earlier = build.stateOfExecution(PassedModules.class, new PassedModules());
    boolean passed = false;
    try {
      ReportTargets.requireAll(unwritten);
      earlier.pass(
          shared,
          new GoalOutput.Failure(
              project.getId(),
              gate,
              build.startFolder(),
              targets.sarif(),
              build.goalPrefix(),
              build.failsFast()));
      passed = true;
    } finally {
      if (passed) {
        ModuleLog.print(own, getLog());
      } else {
        // Maven skips the modules that follow a failure.
        GoalOutput others =
            new GoalOutput.AllFindings(
                gate, earlier.gatesOtherThan(gate), /* withReasons= */ !build.failsFast());
        ModuleLog.printFailing(own, logged.takeNew(check.get(others)), getLog());
      }
      if (!passed || logged.detailed()) {
        warnOfInstalledModules(logged);
      }
      if (seesAll || !passed) {
        // A build that fails before its last Kotlin module has printed no report yet.
        targets.print(check, options, gate, console);
        summarize(
            check, Optional.of(targets.sarif()).filter(any -> unwritten.isEmpty()), gate, logged);
      }
    }
  }

  private void warnOfInstalledModules(LoggedEntries logged) {
    List<String> unchecked = build.installedUnchecked();
    if (!unchecked.isEmpty() && logged.seen().add(INSTALLED_UNCHECKED)) {
      new ProblemLog(getLog()).warn(INSTALLED_UNCHECKED.formatted(String.join(", ", unchecked)));
    }
  }

  private void summarize(
      BuildCheck check, Optional<Path> report, ModuleOptions gate, LoggedEntries logged)
      throws MojoExecutionException {
    if (check.lacksSummary()) {
      Transcript summary = check.get(new GoalOutput.Summary(report, gate, build.goalPrefix()));
      ModuleLog.print(logged.takeNew(summary), getLog());
      if (logged.detailed() && check.isReused()) {
        getLog().info(ResultCache.REUSED);
      }
    }
  }

  /** In an IDE, the goal neither writes reports nor fails on findings. */
  private void mark() throws MojoExecutionException {
    Path folder = project.getBasedir().toPath().toAbsolutePath();
    AnalysisOptions options = optionsSince(Optional.empty());
    new IdeMarkers(context, folder, execution.getExecutionId())
        .update(() -> Analyzer.of(build, folder).checkModules(options));
  }

  private Shared analysis() throws MojoExecutionException {
    return new SharedAnalyses(build.shared(), build.compiledKotlin())
        .get(execution.getExecutionId(), project.getId(), checkOptions(), runner(build)::check);
  }

  private ReportTargets targets() throws MojoExecutionException {
    return new ReportTargets(
        build.startFolder(), build.outputFolder().resolve("eoslint"), sarifFile, jsonFile, formats);
  }
}
