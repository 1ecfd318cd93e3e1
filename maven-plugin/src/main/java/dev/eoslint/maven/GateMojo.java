package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.reports.ReportFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameters that <code>start</code> and <code>check</code> share. */
public abstract class GateMojo extends AnalysisMojo {

  private static final List<String> SEVERITIES =
      Stream.of(Severity.values()).map(Severity::word).toList();

  private final LayoutLibrary layout;

  /**
   * The lowest severity that is looked for and reported: <code>info</code>, <code>warning</code> or
   * <code>error</code>; what the settings file says, else <code>info</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.minimumSeverity")
  private @Nullable String minimumSeverity;

  /**
   * A Git revision, such as <code>origin/main</code>. Only the findings that its merge base with
   * <code>HEAD</code> does not have are reported.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.changedSince")
  private @Nullable String changedSince;

  /**
   * Also reports the findings that the baseline accepts.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.noBaseline", defaultValue = "false")
  private boolean noBaseline;

  /**
   * Whether a baseline that needs pruning, as after a fix or a rename, fails the build. Defaults to
   * the settings file. Without it, only the entry of a fixed mistake fails.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.failOnStaleBaseline")
  private @Nullable Boolean failOnStaleBaseline;

  /**
   * Analyzes even if nothing has changed since an earlier build, and does not keep the result. The
   * first module that runs the goal decides.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.noCache", defaultValue = "false")
  private boolean noCache;

  /**
   * Whether the analysis runs in a JVM of its own. With <code>false</code>, it runs in Maven's, and
   * <code>start</code> does nothing. The first module that runs the goal decides.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.fork", defaultValue = "true")
  private boolean fork;

  /**
   * More options for the JVM of the analysis, such as <code>-Xmx2g</code>. Without that one, its
   * heap may grow as large as Maven's.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.jvmArgs")
  private List<String> jvmArgs = new ArrayList<>();

  GateMojo(LayoutLibrary layout) {
    this.layout = layout;
  }

  final AnalysisOptions checkOptions() throws MojoExecutionException {
    return optionsSince(Optional.ofNullable(changedSince));
  }

  final AnalysisOptions optionsSince(Optional<String> revision) throws MojoExecutionException {
    return options(new Comparison(!noBaseline, revision))
        .forGate(
            ParameterWord.read("minimumSeverity", minimumSeverity, SEVERITIES, Severity::of),
            Optional.ofNullable(failOnStaleBaseline));
  }

  final CheckRunner runner(Build build) throws MojoExecutionException {
    if (build.asksFor(ReportFormat.HTML)) {
      layout.load();
    }
    List<Path> classPath = fork ? PluginClassPath.forAnotherJvm() : List.of();
    // Maven passes null for an empty element.
    List<String> options =
        jvmArgs.stream().filter(it -> it != null && !it.isBlank()).map(String::strip).toList();
    CacheLocation cache = build.resultCache();
    return new CheckRunner(
        build,
        noCache ? CacheLocation.OFF : cache,
        classPath.isEmpty()
            ? Optional.empty()
            : Optional.of(new AnalysisJvm(classPath, options, cache.folder())),
        getLog());
  }
}
