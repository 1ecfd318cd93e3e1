package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.Report;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportNotWritable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * A format and where it goes.
 *
 * @param file the file; empty for standard output
 */
record FormatChoice<F>(F format, Optional<Path> file) {

  private static final String STANDARD_OUTPUT = "-";

  /**
   * Reads the values of {@code --format}.
   *
   * @param values each a name, or a name and a file: {@code sarif=report.sarif}
   * @param workingFolder the folder that files are relative to
   * @param words all names that {@code parser} knows
   * @return text to standard output when there is no value
   * @throws UsageException when a format is unknown, or two of them share one destination
   */
  static <F> List<FormatChoice<F>> read(
      List<String> values,
      Path workingFolder,
      List<String> words,
      Function<String, Optional<F>> parser)
      throws UsageException {
    List<FormatChoice<F>> choices = new ArrayList<>();
    for (String value : values.isEmpty() ? List.of("text") : values) {
      String[] parts = value.split("=", 2);
      F format = Word.read("--format", parts[0], words, parser);
      Optional<Path> file =
          file(parts[0], parts.length == 1 ? STANDARD_OUTPUT : parts[1], workingFolder);
      if (choices.stream().anyMatch(known -> known.file().equals(file))) {
        throw new UsageException(
            "Two formats go to %s. Give each a file of its own: --format %s=FILE."
                .formatted(
                    file.map(Path::toString).orElse("standard output"),
                    parts[0].toLowerCase(Locale.ROOT)));
      }
      choices.add(new FormatChoice<>(format, file));
    }
    return choices;
  }

  /**
   * Writes {@code report} to where this format goes.
   *
   * @return why the file could not be written, which is also printed
   * @throws IOException when standard output or standard error cannot be written
   */
  Optional<ReportNotWritable> write(Report report, LintResult result, Surroundings surroundings)
      throws IOException {
    return write(out -> report.write(result, out), surroundings);
  }

  /**
   * Like {@link #write(Report, LintResult, Surroundings)}, for a report that is rendered already.
   */
  Optional<ReportNotWritable> write(ReportFiles.Content report, Surroundings surroundings)
      throws IOException {
    if (file.isEmpty()) {
      report.writeTo(surroundings.out());
      return Optional.empty();
    }
    try {
      ReportFiles.write(file.get(), report);
      return Optional.empty();
    } catch (ReportNotWritable failure) {
      String message = "error: " + Printable.lines(String.valueOf(failure.getMessage())) + "\n";
      surroundings.err().write(message.getBytes(StandardCharsets.UTF_8));
      return Optional.of(failure);
    }
  }

  private static Optional<Path> file(String format, String file, Path workingFolder)
      throws UsageException {
    if (file.isEmpty()) {
      throw new UsageException("--format %s= names no file.".formatted(format));
    }
    return file.equals(STANDARD_OUTPUT) ? Optional.empty() : Optional.of(path(file, workingFolder));
  }

  static Path path(String file, Path workingFolder) throws UsageException {
    try {
      return workingFolder.resolve(file).normalize();
    } catch (InvalidPathException invalid) {
      throw new UsageException("'%s' cannot be the name of a file.".formatted(file));
    }
  }
}
