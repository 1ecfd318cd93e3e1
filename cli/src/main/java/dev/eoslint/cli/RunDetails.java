package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.BaselineName;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.cli.Option;

/** Prints, with {@code --verbose}, the folders, files and versions that a run uses. */
record RunDetails(Arguments arguments, Surroundings surroundings) {

  static final Option VERBOSE =
      new Option(
          "v",
          "verbose",
          false,
          "Print the root, the settings file, the baseline, and the versions and libraries in use. A check also prints each finding in full.");

  /** It comes before the settings are read, so that it also explains an error in them. */
  void ofSetup(ProjectFolders folders, Optional<Path> settingsFile) throws IOException {
    print("Version", "eoslint " + ToolVersion.number() + " on Java " + Runtime.version());
    print("Root", FileNames.toString(folders.root()));
    print("Settings", settingsFile.map(FileNames::toString).orElse("none"));
    Path baseline = BaselineName.in(folders.baselineFolder());
    String state = arguments.has(CheckCommand.NO_BASELINE) ? " (ignored: --no-baseline)" : "";
    print("Baseline", Disk.exists(baseline) ? FileNames.toString(baseline) + state : "none");
  }

  void ofClassPath(LibrarySettings libraries) throws IOException {
    if (arguments.has(ClassPathOption.CLASSPATH)) {
      int jars = libraries.classPath().size();
      String state = libraries.read() ? "" : " (ignored: readLibraries is false)";
      print("Class path", jars + (jars == 1 ? " jar" : " jars") + state);
      print("Library cache", libraries.cache().map(FileNames::toString).orElse("none"));
    }
  }

  void ofVersions(LintResult result) throws IOException {
    Map<String, List<String>> modules = new TreeMap<>();
    result
        .summary()
        .kafkaVersions()
        .forEach((folder, version) ->
            modules
                .computeIfAbsent(version, first -> new ArrayList<>())
                .add(folder.isEmpty() ? "." : folder));
    for (Map.Entry<String, List<String>> each : modules.entrySet()) {
      print("Kafka clients", each.getKey() + " in " + String.join(", ", each.getValue()));
    }
    if (arguments.has(ClassPathOption.CLASSPATH)) {
      List<String> read =
          result.sources().files().stream()
              .flatMap(file -> Site.libraryOf(file.path()).stream())
              .distinct()
              .sorted()
              .toList();
      print("Libraries read", read.isEmpty() ? "none" : String.join(", ", read));
    }
  }

  private void print(String label, String value) throws IOException {
    if (arguments.has(VERBOSE)) {
      surroundings
          .err()
          .write((label + ": " + Printable.lines(value) + "\n").getBytes(StandardCharsets.UTF_8));
      surroundings.err().flush();
    }
  }
}
