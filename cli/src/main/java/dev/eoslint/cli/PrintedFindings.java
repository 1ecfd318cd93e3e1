package dev.eoslint.cli;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.ReportFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The findings that the checks of one Gradle build have printed, which they pass on in a file. */
@DirectFileAccess("The file changes what is printed, and no result.")
final class PrintedFindings {
  private static final String SUMMARY = "summary";

  private final Path file;
  private final Path root;
  private final Set<String> earlier;
  private final Set<String> all;

  PrintedFindings(Path file, Path root) throws IOException {
    this.file = file;
    this.root = root;
    this.earlier = Set.copyOf(Files.readAllLines(file));
    this.all = new TreeSet<>(earlier);
  }

  /** Notes a finding, and returns whether it has a place that no earlier check has printed so. */
  boolean add(ReportFormat format, Finding finding) {
    List<String> keys = finding.unfolded().stream().map(part -> key(format, part)).toList();
    all.addAll(keys);
    return !earlier.containsAll(keys);
  }

  /** Notes that a check has a summary, and returns whether it is the first of the build. */
  boolean addSummary() {
    return all.add(SUMMARY);
  }

  void save() throws IOException {
    Files.write(file, all);
  }

  /** With the severity, since a strict project fails on what another has shown as an info. */
  private String key(ReportFormat format, Finding part) {
    return Printable.lines(
            String.join(
                " ",
                format.word(),
                FileNames.toString(root),
                part.site().toString(),
                part.rule(),
                part.severity().word(),
                part.message()))
        .replace('\n', ' ');
  }
}
