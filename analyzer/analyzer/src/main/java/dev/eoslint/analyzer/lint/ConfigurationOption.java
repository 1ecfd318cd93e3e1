package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.RuntimeFacts.Configuration;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The production settings that a command line or a build names, each as {@code
 * [ENV:][FOLDER=]FILE[#KEY]}. Unlike those in a settings file, they may lie outside the root or in
 * an ignored folder.
 *
 * @param start the folder that paths are tried from first. One in a parent POM is meant from
 *     further up
 */
public record ConfigurationOption(ProjectFolders folders, Path start) {
  /** A single letter before a colon is a drive. */
  private static final Pattern ENVIRONMENT = Pattern.compile("[\\w-]{2,}(?=:(?!//))");

  /**
   * Returns {@code settings} with these files over those that it names.
   *
   * @throws IllegalArgumentException if an entry cannot be used, with a message for the user
   */
  public LintSettings over(LintSettings settings, List<String> entries) {
    RuntimeFacts facts = settings.runtime();
    return settings.withRuntime(
        facts.withConfiguration(
            Stream.concat(facts.configuration().stream(), entries.stream().map(this::read))
                .toList()));
  }

  /** Returns where the files are that the invocation has named, by their paths from the root. */
  public static Map<String, Path> filesOf(LintRequest request) {
    Map<String, Path> files = new HashMap<>();
    for (Configuration each : request.settings().runtime().configuration()) {
      each.location()
          .ifPresent(
              location -> files.put(each.file(), FileNames.resolve(request.root(), location)));
    }
    return files;
  }

  private Configuration read(String entry) {
    String[] keyed = split(entry, entry.lastIndexOf('#'));
    Matcher environment = ENVIRONMENT.matcher(keyed[0]);
    String[] named = split(keyed[0], environment.lookingAt() ? environment.end() : -1);
    String rest = named[named.length - 1];
    String[] paths = split(rest, rest.indexOf('='));
    String name = paths[paths.length - 1];
    Path file =
        find(name, Disk::isRegularFile)
            .orElseThrow(() -> refusal(entry, "there is no file '%s'".formatted(name)));
    Path folder =
        paths.length == 1
            ? folders.service()
            : find(paths[0], Disk::isDirectory)
                .filter(found -> found.startsWith(folders.root()))
                .orElseThrow(
                    () -> refusal(entry, "the project has no folder '%s'".formatted(paths[0])));
    return new Configuration(
        pathOf(folder),
        pathOf(file),
        keyed.length == 1 ? "" : keyed[1],
        Site.startOf(pathOf(file)),
        Optional.of(FileNames.toString(file)),
        named.length == 1 ? "" : named[0]);
  }

  /**
   * A path may have the separator itself, as the workspace {@code jdk=17} of a build server does.
   */
  private String[] split(String text, int separator) {
    return separator < 0 || find(text, Disk::isRegularFile).isPresent()
        ? new String[] {text}
        : new String[] {text.substring(0, separator), text.substring(separator + 1)};
  }

  private Optional<Path> find(String path, Predicate<Path> fits) {
    try {
      Optional<Path> found =
          Stream.concat(Stream.of(start), folders.upwards().stream())
              .map(folder -> FileNames.resolve(folder, path))
              .filter(fits)
              .findFirst();
      return found.isPresent() ? Optional.of(Disk.realPath(found.get())) : found;
    } catch (IOException | InvalidPathException unusable) {
      return Optional.empty();
    }
  }

  /** No relative path leads to another drive. */
  private String pathOf(Path location) {
    return Objects.equals(location.getRoot(), folders.root().getRoot())
        ? TreePath.of(folders.root(), location).toString()
        : FileNames.toString(location).replace('\\', '/');
  }

  private static IllegalArgumentException refusal(String entry, String reason) {
    return new IllegalArgumentException(
        "The configuration '%s' cannot be used: %s.".formatted(entry, reason));
  }
}
