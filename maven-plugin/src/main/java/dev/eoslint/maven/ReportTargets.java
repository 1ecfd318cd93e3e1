package dev.eoslint.maven;

import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportNotWritable;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** The reports that a module's parameters ask for, and where they go. */
final class ReportTargets {

  private static final String STANDARD_OUTPUT = "-";

  private final Path startFolder;
  private final Path reportFolder;
  private final Map<Path, ReportFormat> files = new LinkedHashMap<>();
  private final Set<Path> printed = new HashSet<>();
  private final Path sarif;

  /**
   * Reads the parameters of the same names.
   *
   * @param startFolder the folder that named files are relative to
   * @param reportFolder the folder for the other reports
   * @throws MojoExecutionException when a format is unknown, or two formats share a file
   */
  ReportTargets(
      Path startFolder,
      Path reportFolder,
      @Nullable String sarifFile,
      @Nullable String jsonFile,
      List<String> formats)
      throws MojoExecutionException {
    this.startFolder = startFolder;
    this.reportFolder = reportFolder;
    this.sarif =
        sarifFile == null
            ? reportFolder.resolve(ReportFormat.SARIF.fileName())
            : FilePath.of("sarifFile", sarifFile, startFolder);
    add(ReportFormat.SARIF, sarif);
    if (jsonFile != null) {
      add(ReportFormat.JSON, FilePath.of("jsonFile", jsonFile, startFolder));
    }
    for (String choice : formats) {
      // Maven passes null for an empty element.
      if (choice != null && !choice.isBlank()) {
        addChoice(choice.strip());
      }
    }
  }

  /** Returns the SARIF report, which is always written. */
  Path sarif() {
    return sarif;
  }

  /**
   * Writes what all modules of the build report, unless another module has.
   *
   * @param written gets each file that this call has written
   * @return why files could not be written; the others are complete
   */
  List<ReportNotWritable> write(
      BuildCheck check, ReportOptions options, ModuleOptions gate, Consumer<Path> written)
      throws MojoExecutionException {
    List<ReportNotWritable> failures = new ArrayList<>();
    for (Map.Entry<Path, ReportFormat> target : files.entrySet()) {
      Path file = target.getKey();
      if (check.lacksReport(file)) {
        try {
          ReportFiles.write(file, report(check, target.getValue(), options, gate)::writeTo);
          written.accept(file);
        } catch (ReportNotWritable failure) {
          failures.add(failure);
        }
      }
    }
    return failures;
  }

  /** Ends the build if reports could not be written. That is told rather than any verdict. */
  static void requireAll(List<ReportNotWritable> unwritten) throws MojoExecutionException {
    if (!unwritten.isEmpty()) {
      throw new MojoExecutionException(
          unwritten.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")),
          unwritten.get(0));
    }
  }

  /** Prints the reports that go to the console too, unless another module has. */
  void print(BuildCheck check, ReportOptions options, ModuleOptions gate, OutputStream console)
      throws MojoExecutionException {
    for (Map.Entry<Path, ReportFormat> target : files.entrySet()) {
      if (printed.contains(target.getKey()) && check.lacksPrintout(target.getKey())) {
        try {
          // Maven may have left an escape sequence at the start of the line.
          console.write('\n');
          report(check, target.getValue(), options, gate).writeTo(console);
          console.flush();
        } catch (IOException failure) {
          throw new MojoExecutionException(
              "The %s report cannot be printed: %s"
                  .formatted(target.getValue().word(), failure.getMessage()),
              failure);
        }
      }
    }
  }

  private static Transcript.Part report(
      BuildCheck check, ReportFormat format, ReportOptions options, ModuleOptions gate)
      throws MojoExecutionException {
    return check.get(new GoalOutput.ReportFile(format, options, gate)).parts().get(0);
  }

  private void addChoice(String choice) throws MojoExecutionException {
    String[] parts = choice.split("=", 2);
    ReportFormat format =
        ParameterWord.read("formats", parts[0], ReportFormat.words(), ReportFormat::of)
            .orElseThrow();
    String file = parts.length > 1 ? parts[1] : "";
    Path defaultFile = reportFolder.resolve(format.fileName());
    if (file.equals(STANDARD_OUTPUT) || (file.isEmpty() && format == ReportFormat.GITHUB)) {
      printed.add(defaultFile);
      add(format, defaultFile);
    } else {
      add(format, file.isEmpty() ? defaultFile : FilePath.of("formats", file, startFolder));
    }
  }

  private void add(ReportFormat format, Path file) throws MojoExecutionException {
    ReportFormat other = files.put(file, format);
    if (other != null && other != format) {
      throw new MojoExecutionException(
          "The %s and %s reports both go to '%s'. Give each a file of its own."
              .formatted(other.word(), format.word(), file));
    }
  }
}
