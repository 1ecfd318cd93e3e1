package dev.eoslint.maven;

import dev.eoslint.analyzer.check.AskedPlace;
import dev.eoslint.analyzer.check.BaselineUpdate;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.IgnoredServiceFiles;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.analyzer.fixer.Fixer;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.ConfigurationOption;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.reports.Printable;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.maven.plugin.MojoExecutionException;

/** Analyses the application that a build belongs to. */
final class Analyzer {

  private final Linter linter = new Linter(BuiltInRules.ruleSet());
  private final Reactor reactor;
  private final Path startFolder;
  private final BuildLibraries libraries;

  /**
   * Creates an analyzer.
   *
   * @param startFolder the folder that the path of a settings file is relative to
   */
  Analyzer(Reactor reactor, Path startFolder, BuildLibraries libraries) {
    this.reactor = reactor;
    this.startFolder = startFolder;
    this.libraries = libraries;
  }

  Analyzer(Reactor reactor, Path startFolder) {
    this(reactor, startFolder, BuildLibraries.NONE);
  }

  static Analyzer of(Build build) throws MojoExecutionException {
    return of(build, build.startFolder());
  }

  static Analyzer of(Build build, Path startFolder) throws MojoExecutionException {
    return new Analyzer(build.reactor(), startFolder, build.libraries());
  }

  /**
   * Analyses everything below the root of the project, whichever of its modules are built, so that
   * each build of a part finds what a build of the whole finds there.
   *
   * @throws MojoExecutionException when the settings are wrong or eoslint fails
   */
  BuildAnalysis analyze(AnalysisOptions options, Progress progress) throws MojoExecutionException {
    return analyze(request(options), options, progress);
  }

  /**
   * Like {@link #analyze(AnalysisOptions, Progress)}, but analyzes only what the findings of the
   * reporting modules depend on. Promises and production settings are matched against all modules.
   */
  BuildAnalysis analyzeReporting(AnalysisOptions options, Progress progress)
      throws MojoExecutionException {
    LintRequest whole = request(options);
    LintSettings settings = whole.settings();
    boolean concernsAll =
        !settings.guarantees().isEmpty() || !settings.runtime().configuration().isEmpty();
    return analyze(
        concernsAll ? whole : narrowed(whole, reactor.reportedFolders()), options, progress);
  }

  /** Loads what every analysis needs, so that one which begins later ends sooner. */
  static void prepare() {
    new Linter(BuiltInRules.ruleSet()).prepare();
  }

  /**
   * Like {@link #analyze(AnalysisOptions, Progress)}, with the ids and paths that the map of this
   * build has, whichever files it keeps.
   */
  BuildAnalysis map(AnalysisOptions options) throws MojoExecutionException {
    return analyze(
        request(options).forVerdicts().withHome(folders().service()), options, Progress.NONE);
  }

  private BuildAnalysis analyze(LintRequest request, AnalysisOptions options, Progress progress)
      throws MojoExecutionException {
    long start = System.nanoTime();
    LintResult result =
        run(
            request,
            each -> checker(each).withProgress(progress).run(options.comparison()).withFixesBuilt(),
            Function.identity());
    IgnoredServiceFiles ignored =
        new IgnoredServiceFiles(
            request,
            settingsPath(options.config(), folders()),
            options.comparison(),
            "run Maven in '%s'");
    return new BuildAnalysis(
        ignored.notedIn(result), reactor, Duration.ofNanos(System.nanoTime() - start));
  }

  /**
   * Analyses only what the findings in the modules depend on, for an IDE that builds each alone.
   */
  LintResult checkModules(AnalysisOptions options) throws MojoExecutionException {
    return run(
        ofModules(request(options)),
        each -> checker(each).run(options.comparison()),
        Function.identity());
  }

  /** Updates the baseline entries of the modules that are built. */
  BaselineUpdate updateBaseline(
      AnalysisOptions options, Optional<FailingLevel> failOn, boolean pruneOnly)
      throws MojoExecutionException {
    return run(
        request(options, failOn),
        each -> pruneOnly ? checker(each).pruneBaseline() : checker(each).acceptFindings(),
        BaselineUpdate::result);
  }

  /** Fixes the files of the modules that are built; a preview writes nothing. */
  FixOutcome fix(
      AnalysisOptions options, Optional<FailingLevel> failOn, boolean unsafe, boolean preview)
      throws MojoExecutionException {
    Fixer.Options fixes = new Fixer.Options(unsafe, options.comparison().baseline(), this::isBuilt);
    return run(
        request(options, failOn),
        request -> {
          Fixer fixer = new Fixer(linter, request, fixes);
          return preview ? fixer.preview(Progress.NONE) : fixer.fix(Progress.NONE);
        },
        FixOutcome::remaining);
  }

  private LintRequest request(AnalysisOptions options, Optional<FailingLevel> failOn)
      throws MojoExecutionException {
    LintRequest request = request(options);
    return request.withSettings(
        request.settings().withGate(gate -> failOn.map(gate::withFailOn).orElse(gate)));
  }

  /** Writes the inbox classes for the modules that are built, and the migration if one is named. */
  InboxOutcome writeInboxes(AnalysisOptions options, Optional<String> migration)
      throws MojoExecutionException {
    Optional<Path> file =
        migration.isEmpty()
            ? Optional.empty()
            : Optional.of(FilePath.of("migration", migration.get(), startFolder));
    return run(
        request(options),
        request ->
            new InboxWriter(linter, request, this::isBuilt)
                .withMigration(file)
                .write(Progress.NONE),
        InboxOutcome::result);
  }

  /** Analyzes what one file depends on, whether or not its module is built. */
  FileAnalysis analyzeFile(AnalysisOptions options, AskedPlace place)
      throws MojoExecutionException {
    return attempt(
        request(options).forVerdicts(),
        whole -> {
          LintRequest request = place.narrow(whole, startFolder);
          LintResult result = new Checker(linter, request).run(options.comparison());
          return new FileAnalysis(place.analyzedPath(request, result), result);
        });
  }

  private <T> T run(LintRequest request, Operation<T> operation, Function<T, LintResult> resultOf)
      throws MojoExecutionException {
    return attempt(
        request,
        whole -> {
          T outcome = operation.apply(whole);
          return sees(resultOf.apply(outcome)) ? outcome : operation.apply(ofModules(whole));
        });
  }

  private static <T> T attempt(LintRequest request, Operation<T> operation)
      throws MojoExecutionException {
    try {
      return operation.apply(request);
    } catch (CheckException unusable) {
      throw new MojoExecutionException(
          Printable.lines(String.valueOf(unusable.getMessage())), unusable);
    } catch (OutOfMemoryError full) {
      throw new MojoExecutionException(
          "eoslint ran out of memory. Give Maven more with MAVEN_OPTS=-Xmx2g.", full);
    } catch (RuntimeException | StackOverflowError | AssertionError fault) {
      throw fault(fault);
    }
  }

  static MojoExecutionException fault(Throwable cause) {
    return new MojoExecutionException(
        "eoslint failed. Please report this fault with the trace that 'mvn -e' shows.", cause);
  }

  private LintRequest request(AnalysisOptions options) throws MojoExecutionException {
    ProjectFolders folders = folders();
    LintSettings settings = withConfiguration(settings(options), options, folders);
    return folders.request(
        List.of(folders.service()),
        settings,
        settings.libraries().read() ? libraries.addedTo(reactor.resolved()) : reactor.resolved());
  }

  private LintSettings withConfiguration(
      LintSettings settings, AnalysisOptions options, ProjectFolders folders)
      throws MojoExecutionException {
    try {
      return new ConfigurationOption(folders, startFolder).over(settings, options.configuration());
    } catch (IllegalArgumentException unusable) {
      throw new MojoExecutionException(
          Printable.lines(String.valueOf(unusable.getMessage())), unusable);
    }
  }

  /** Returns the settings file with the options put over it. No jar is fetched. */
  LintSettings settings(AnalysisOptions options) throws MojoExecutionException {
    Optional<String> unknown = options.rules().unknownRule(linter.catalogue());
    if (unknown.isPresent()) {
      throw new MojoExecutionException(
          Printable.lines(unknown.get()) + " 'mvn eoslint:rules' lists all rules.");
    }
    ProjectFolders folders = folders();
    LintSettings settings =
        options
            .over(settingsFile(options.config(), folders))
            .withExcludes(folders.inService(options.excludes()));
    LibrarySettings reading =
        libraries.cache().map(settings.libraries()::withCache).orElse(settings.libraries());
    return options.rules().over(settings.withLibraries(reading), linter.catalogue());
  }

  /** Few builds write a report with weakened guarantees, and those analyze the merge base then. */
  private Checker checker(LintRequest request) {
    return new Checker(linter, request).restrictedTo(this::isBuilt).comparingVerdicts(false);
  }

  private boolean isBuilt(Path file) {
    return reactor.reporterOf(file).isPresent();
  }

  private LintRequest ofModules(LintRequest whole) {
    return narrowed(whole, reactor.folders());
  }

  private static LintRequest narrowed(LintRequest whole, List<Path> folders) {
    return new LintRequest(whole.root(), folders, whole.settings(), whole.modules())
        .withHome(whole.home());
  }

  private ProjectFolders folders() throws MojoExecutionException {
    try {
      return ProjectFolders.of(reactor.folders(), reactor.parentFolders());
    } catch (IllegalArgumentException differentDrives) {
      throw new MojoExecutionException(
          "The modules of the build have no common folder. " + differentDrives.getMessage(),
          differentDrives);
    }
  }

  /** A build that lies in a folder which its surroundings ignore is not seen from the root. */
  private boolean sees(LintResult result) {
    return result.sources().files().stream()
        .filter(file -> !file.isInLibrary())
        .anyMatch(file -> reactor.folders().stream().anyMatch(file.location()::startsWith));
  }

  private LintSettings settingsFile(Optional<String> config, ProjectFolders folders)
      throws MojoExecutionException {
    try {
      if (config.isEmpty()) {
        return folders.settings(linter.catalogue());
      }
      Path file = existing(config.get(), folders);
      return folders.fromRoot(SettingsFile.read(file, linter.catalogue()), file);
    } catch (SettingsException wrong) {
      throw new MojoExecutionException(
          "The settings of eoslint are wrong: "
              + Printable.lines(String.valueOf(wrong.getMessage())),
          wrong);
    }
  }

  private Optional<Path> settingsPath(Optional<String> config, ProjectFolders folders)
      throws MojoExecutionException {
    return config.isEmpty() ? folders.settingsFile() : Optional.of(existing(config.get(), folders));
  }

  /** A path in a parent POM is meant from the root, also when Maven starts in a child. */
  private Path existing(String config, ProjectFolders folders) throws MojoExecutionException {
    Path fromStart = FilePath.of("config", config, startFolder);
    Path fromRoot = FilePath.of("config", config, folders.root());
    if (Disk.isRegularFile(fromStart)) {
      return fromStart;
    }
    for (Path folder : folders.upwards()) {
      Path file = FilePath.of("config", config, folder);
      if (Disk.isRegularFile(file)) {
        return file;
      }
    }
    throw new MojoExecutionException(
        ("There is no settings file '%s', which the parameter 'config' (property"
                + " 'eoslint.config') names%s.")
            .formatted(fromStart, fromRoot.equals(fromStart) ? "" : ", nor '" + fromRoot + "'"));
  }

  /** The result for one file, and its path from the root. */
  record FileAnalysis(String path, LintResult result) {}

  @FunctionalInterface
  private interface Operation<T> {
    T apply(LintRequest request) throws CheckException;
  }
}
