package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.CommittedMap;
import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.RepositorySystem;

/**
 * Shows what each pipeline guarantees, and where exactly-once ends. The map covers the whole
 * project, whichever of its modules are built.
 */
@Mojo(name = "map", aggregator = true, defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class MapMojo extends AnalysisMojo {

  private final Build build;
  private final LayoutLibrary layout;

  /**
   * Skips the goal.
   *
   * @since 0.1.0
   */
  @Parameter(property = CheckMojo.SKIP_PROPERTY, defaultValue = "false")
  private boolean skip;

  /**
   * The files to write, each as <code>NAME</code> or <code>NAME=FILE</code>: text, json, markdown
   * or html. A file is relative to the folder where Maven starts. Markdown defaults to <code>
   * eoslint-map.md</code> in the root of the project, and the others to a file in <code>
   * target/eoslint</code>. When it is not set: <code>html</code>, or with <code>checkMap</code>,
   * <code>
   * markdown</code>.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.mapFormats")
  private List<String> mapFormats = new ArrayList<>();

  /**
   * Does not write the Markdown map, but fails the build if it is stale.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.checkMap", defaultValue = "false")
  private boolean checkMap;

  /** Creates the goal for one build. */
  @Inject
  public MapMojo(
      MavenSession session,
      MojoExecution execution,
      ProjectDependenciesResolver resolver,
      RepositorySystem repositories) {
    this.build = new Build(session, execution, resolver);
    this.layout = new LayoutLibrary(repositories, session, execution);
  }

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    if (skip) {
      getLog().info("eoslint is skipped.");
    } else if (build.arrivesBeforeKotlin()) {
      getLog().info("The map is made when the last Kotlin module is compiled.");
    } else {
      map();
    }
  }

  private void map() throws MojoExecutionException, MojoFailureException {
    BuildAnalysis analysis = Analyzer.of(build).map(options(Comparison.BASELINE));
    LintResult result = analysis.whole();
    Map<Path, MapFormat> files = files(FileNames.resolve(result.root(), result.summary().home()));
    if (files.containsValue(MapFormat.HTML)) {
      layout.load();
    }
    MavenConsoleLines lines = new MavenConsoleLines(result);
    result.failures().forEach(failure -> new ProblemLog(getLog()).warn(lines.of(failure)));
    ReportOptions options =
        new ReportOptions(
            build.toolVersion(), build.startFolder(), /* listGaps= */ false, Commands.MAVEN);
    List<String> stale = new ArrayList<>();
    try {
      ByteArrayOutputStream table = new ByteArrayOutputStream();
      MapFormat.TEXT.report(options).write(result, table);
      table.toString(StandardCharsets.UTF_8).lines().forEach(getLog()::info);
      for (Map.Entry<Path, MapFormat> file : files.entrySet()) {
        if (checkMap && file.getValue() == MapFormat.MARKDOWN) {
          CommittedMap.staleness(file.getKey(), result).ifPresent(stale::add);
        } else {
          ReportFiles.write(
              file.getKey(), out -> file.getValue().report(options).write(result, out));
          build.keep(file.getKey(), getLog());
          getLog().info(Printable.lines("Wrote " + FileNames.toString(file.getKey())));
        }
      }
    } catch (IOException failure) {
      throw new MojoExecutionException(
          Printable.lines(String.valueOf(failure.getMessage())), failure);
    }
    if (!stale.isEmpty()) {
      throw new MojoFailureException(
          String.join("\n", stale)
              + "\nTo refresh it: mvn "
              + build.goalPrefix()
              + ":map -Deoslint.checkMap=false -Deoslint.mapFormats=markdown[=FILE]");
    }
  }

  private Map<Path, MapFormat> files(Path root) throws MojoExecutionException {
    // Maven passes null for an empty element.
    List<String> choices = mapFormats.stream().filter(it -> it != null && !it.isBlank()).toList();
    MapFormat fallback = checkMap ? MapFormat.MARKDOWN : MapFormat.HTML;
    Map<Path, MapFormat> files = new LinkedHashMap<>();
    for (String choice : choices.isEmpty() ? List.of(fallback.word()) : choices) {
      String[] parts = choice.strip().split("=", 2);
      MapFormat format =
          ParameterWord.read("mapFormats", parts[0], MapFormat.words(), MapFormat::of)
              .orElseThrow();
      Path folder = format == MapFormat.MARKDOWN ? root : build.outputFolder().resolve("eoslint");
      Path file =
          parts.length > 1
              ? FilePath.of("mapFormats", parts[1], build.startFolder())
              : FileNames.resolve(folder, format.fileName());
      if (files.put(file, format) != null) {
        throw new MojoExecutionException(
            "Two maps go to '%s'. Give each a file of its own.".formatted(file));
      }
    }
    if (checkMap && !files.containsValue(MapFormat.MARKDOWN)) {
      throw new MojoExecutionException(
          "The parameter 'checkMap' needs a Markdown map among the 'mapFormats'.");
    }
    return files;
  }
}
