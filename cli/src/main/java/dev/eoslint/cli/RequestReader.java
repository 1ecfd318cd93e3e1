package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.ConfigurationOption;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.NearestName;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Turns the paths and options of a command line into a request. */
final class RequestReader {

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;

  RequestReader(Supplier<Linter> linter, Surroundings surroundings) {
    this.linter = linter;
    this.surroundings = surroundings;
  }

  LintRequest read(Arguments arguments) throws UsageException, SettingsException, IOException {
    return read(arguments, arguments.parameters());
  }

  LintRequest read(Arguments arguments, List<String> paths)
      throws UsageException, SettingsException, IOException {
    List<Path> inputs = inputs(paths);
    ProjectFolders folders = folders(inputs);
    SettingsOptions options = new SettingsOptions(arguments);
    Optional<Path> file = settingsFile(options.configFile(), folders);
    RunDetails details = new RunDetails(arguments, surroundings);
    details.ofSetup(folders, file);
    RuleCatalogue catalogue = linter.get().catalogue();
    LintSettings inFile =
        file.isPresent()
            ? folders.fromRoot(SettingsFile.read(file.get(), catalogue), file.get())
            : LintSettings.defaults();
    LintSettings settings =
        options
            .withConfiguration(
                options.over(inFile, catalogue),
                new ConfigurationOption(folders, surroundings.workingFolder()))
            .withExcludes(folders.inService(options.excludes()));
    LibrarySettings libraries =
        new ClassPathOption(arguments, surroundings)
            .over(
                new ClassesOption(arguments, surroundings).over(settings.libraries()),
                folders.root());
    libraries =
        surroundings.mavenRepository().map(libraries::withMavenRepository).orElse(libraries);
    details.ofClassPath(libraries);
    return folders.request(inputs, settings.withLibraries(libraries), List.of());
  }

  /** Returns the file that the settings of {@code request} come from. */
  Optional<Path> settingsFile(Arguments arguments, LintRequest request) throws UsageException {
    return settingsFile(new SettingsOptions(arguments).configFile(), request.folders());
  }

  private List<Path> inputs(List<String> paths) throws UsageException {
    List<Path> inputs = new ArrayList<>();
    for (String path : paths.isEmpty() ? List.of("") : paths) {
      inputs.add(input(path));
    }
    return inputs;
  }

  /** Links are resolved, so that the root is the one of the files and not of the link. */
  private Path input(String path) throws UsageException {
    try {
      Path given = surroundings.workingFolder().resolve(path);
      if (Disk.exists(given)) {
        return Disk.realPath(given);
      }
    } catch (IOException | InvalidPathException unusable) {
      // The JVM has already replaced the characters that the locale cannot express.
      String hint = path.contains("\uFFFD") ? " Use a UTF-8 locale, such as LC_ALL=C.UTF-8." : "";
      throw new UsageException("The path '%s' cannot be read.%s".formatted(path, hint));
    }
    throw new UsageException("There is no file or folder '%s'.%s".formatted(path, command(path)));
  }

  /** A misspelt command looks like a path. */
  private static String command(String path) {
    return NearestName.to(path, CommandRun.COMMANDS)
        .map(" Did you mean the command '%s'?"::formatted)
        .orElse("");
  }

  private static ProjectFolders folders(List<Path> inputs) throws UsageException {
    try {
      return ProjectFolders.of(inputs);
    } catch (IllegalArgumentException differentDrives) {
      throw new UsageException(String.valueOf(differentDrives.getMessage()));
    }
  }

  private Optional<Path> settingsFile(Optional<String> named, ProjectFolders folders)
      throws UsageException {
    if (named.isEmpty()) {
      return folders.settingsFile();
    }
    Path file = input(named.get());
    if (!Disk.isRegularFile(file)) {
      throw new UsageException("The settings file '%s' is not a file.".formatted(named.get()));
    }
    return Optional.of(file);
  }
}
