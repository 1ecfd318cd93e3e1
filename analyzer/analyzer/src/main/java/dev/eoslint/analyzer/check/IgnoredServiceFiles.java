package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.BaselineName;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the settings files and baselines of services that a run on a larger folder does not read.
 *
 * @param settingsFile the file that the run has its settings from
 * @param command how to check one service with the tool in use, with {@code %s} for its folder
 */
public record IgnoredServiceFiles(
    LintRequest request, Optional<Path> settingsFile, Comparison comparison, String command) {
  private static final Set<String> BUILD_FILES =
      Set.of("pom.xml", "build.gradle", "build.gradle.kts");

  /** Group 1 is the folder that holds {@code src}. */
  private static final Pattern IN_SOURCES = Pattern.compile("(.+?)/src/");

  /** Returns the result with a note for each such file. */
  public LintResult notedIn(LintResult result) {
    List<Notice> notes = new ArrayList<>();
    for (Path service : services(request, result.sources())) {
      String how = command.formatted(pathOf(service));
      SettingsFile.find(service)
          .filter(file -> !settingsFile.map(Path::normalize).equals(Optional.of(file)))
          .ifPresent(file -> notes.add(note(file, "these settings", "them, " + how)));
      Path baseline = BaselineName.in(service);
      if (comparison.baseline() && Disk.isRegularFile(baseline)) {
        boolean isFound = ProjectFolders.of(List.of(service)).baselineFolder().equals(service);
        String first = isFound ? "" : "put a settings file next to it and ";
        notes.add(note(baseline, "this baseline", "it, " + first + how));
      }
    }
    return result.withNotices(notes);
  }

  /** Returns the folders of the services that a request reports on, but for its own home. */
  static List<Path> services(LintRequest request, SourceTree sources) {
    Path root = request.root().normalize();
    return sources.files().stream()
        .filter(file -> !file.isInLibrary())
        .flatMap(IgnoredServiceFiles::servicesShownBy)
        .distinct()
        .map(folder -> FileNames.resolve(root, folder))
        .filter(folder -> !request.home().normalize().startsWith(folder))
        .filter(folder ->
            request.inputs().stream()
                .anyMatch(input -> input.startsWith(folder) || folder.startsWith(input)))
        .toList();
  }

  /** A plain {@code eoslint.yml} shows no service, since a CI workflow often has that name. */
  private static Stream<String> servicesShownBy(SourceFile file) {
    String name = file.name();
    if (BUILD_FILES.contains(name)
        || (name.startsWith(".") && SettingsFile.SPELLINGS.contains(name))) {
      return Stream.of(file.folder());
    }
    Matcher inSources = IN_SOURCES.matcher(file.path());
    return inSources.lookingAt() ? Stream.of(inSources.group(1)) : Stream.empty();
  }

  private Notice note(Path file, String what, String advice) {
    return Notice.prominent(
        Site.startOf(pathOf(file)),
        "This run covers a larger folder and ignores %s. To check with %s."
            .formatted(what, advice));
  }

  private String pathOf(Path path) {
    return TreePath.of(request.root().normalize(), path).toString();
  }
}
