package dev.eoslint.cli;

import dev.eoslint.analyzer.check.AskedPlace;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.WhyReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.cli.Option;

/** Tells what the analysis has made of a file or a line. */
record WhyCommand(Supplier<Linter> linter, Surroundings surroundings) implements Command {

  private static final Option FORMAT =
      Usage.option("format", "NAME", "text or json. Default: text.");

  private static final Usage USAGE =
      new Usage(
          "why",
          "[OPTIONS] FILE[:LINE]",
          List.of(
              "Tells why a file or a line has a finding, or has none.",
              "It prints the findings there, and the listeners, poll loops and producers that run"
                  + " the code. It then explains their sends, writes, commits and catch blocks, and"
                  + " what eoslint assumes about code that it cannot see."),
          List.of(
              new Usage.OptionSection(
                  "Options",
                  List.of(
                      ClassesOption.CLASSES,
                      ClassPathOption.CLASSPATH,
                      FORMAT,
                      Usage.HELP,
                      RunDetails.VERBOSE)),
              SettingsOptions.VERDICT_SECTION));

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
    AskedPlace place = AskedPlace.parse(arguments.parameters().get(0));
    String path = place.path();
    LintRequest request =
        new RequestReader(linter, surroundings).read(arguments, List.of(path)).forVerdicts();
    Path file = request.inputs().get(0);
    if (!Disk.isRegularFile(file)) {
      throw USAGE.refusal("'%s' is not a file.".formatted(path));
    }
    LintResult result;
    try (ProgressLine progress = ProgressLine.start(surroundings)) {
      result =
          new Checker(linter.get(), request)
              .withProgress(progress.listener())
              .run(AskedPlace.COMPARISON);
    }
    new WhyReport(
            place.analyzedPath(request, result),
            place.line(),
            format.equals("json"),
            ToolVersion.number(),
            Commands.COMMAND_LINE)
        .write(result, surroundings.out());
    return result.incomplete() ? ExitCode.FAULT : ExitCode.CLEAN;
  }
}
