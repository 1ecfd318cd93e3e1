package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.reports.WhyReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.cli.Option;

/** Tells what the analysis has made of a file or a line. */
record WhyCommand(Supplier<Linter> linter, Surroundings surroundings) implements Command {

  private static final Pattern WITH_LINE = Pattern.compile("(.+?):(\\d{1,9})(:\\d+)?");

  private static final Option FORMAT =
      Usage.option("format", "NAME", "text or json. Default: text.");

  private static final Usage USAGE =
      new Usage(
          "why",
          "[OPTIONS] FILE[:LINE]",
          List.of(
              "Tells why a file or a line has a finding, or has none.",
              "It lists the pipelines that run the code, each place that could lose a record with"
                  + " what became of it, and what each call is taken to do."),
          List.of(
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      FORMAT,
                      Usage.HELP,
                      RunDetails.VERBOSE)),
              SettingsOptions.ANALYSIS_SECTION));

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments)
      throws UsageException, SettingsException, CheckException, IOException {
    arguments.requireParameters("FILE[:LINE]");
    String format = arguments.value(FORMAT).orElse("text");
    if (!format.equals("text") && !format.equals("json")) {
      throw USAGE.refusal("There is no format '%s'. Use text or json.".formatted(format));
    }
    String place = arguments.parameters().get(0);
    Matcher parts = WITH_LINE.matcher(place);
    OptionalInt line =
        parts.matches() ? OptionalInt.of(Integer.parseInt(parts.group(2))) : OptionalInt.empty();
    String path = line.isPresent() ? parts.group(1) : place;
    LintRequest request = new RequestReader(linter, surroundings).read(arguments, List.of(path));
    Path file = request.inputs().get(0);
    if (!Files.isRegularFile(file)) {
      throw USAGE.refusal("'%s' is not a file.".formatted(path));
    }
    LintResult result;
    try (ProgressLine progress = ProgressLine.start(surroundings)) {
      result =
          new Checker(linter.get(), request)
              .withProgress(progress)
              .run(new Comparison(false, Optional.empty()));
    }
    String inTree = TreePath.of(request.root(), file).toString();
    requireAnalyzed(result, inTree, line);
    new WhyReport(inTree, line, format.equals("json"), ToolVersion.number())
        .write(result, surroundings.out());
    return result.incomplete() ? ExitCode.FAULT : ExitCode.CLEAN;
  }

  /** To say that nothing reaches a line that was never read would mislead. */
  private static void requireAnalyzed(LintResult result, String path, OptionalInt line)
      throws UsageException {
    SourceFile file =
        result
            .sources()
            .file(path)
            .orElseThrow(
                () ->
                    new UsageException(
                        "'%s' is not analyzed: it is excluded, or of a kind that eoslint does not read."
                            .formatted(path)));
    long lines = result.sources().text(file).content().lines().count();
    if (line.isPresent() && (line.getAsInt() < 1 || line.getAsInt() > lines)) {
      throw new UsageException("'%s' has no line %s.".formatted(path, line.getAsInt()));
    }
  }
}
