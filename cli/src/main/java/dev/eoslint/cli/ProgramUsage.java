package dev.eoslint.cli;

import java.util.List;
import org.apache.commons.cli.Option;

/** How the program itself is called, which only has commands. */
final class ProgramUsage {

  private static final Option VERSION = new Option("V", "version", false, "Print the version.");

  private static final List<String> PARAGRAPHS =
      List.of(
          "Finds what breaks exactly-once semantics and delivery guarantees in Apache Kafka"
              + " applications.",
          "'eoslint PATH...' is short for 'eoslint check PATH...', and 'eoslint' for"
              + " 'eoslint check .'. 'eoslint COMMAND --help' describes a command.");

  private ProgramUsage() {}

  static Usage of(List<Usage> commands) {
    List<Usage.Term> summaries =
        commands.stream()
            .map(each -> new Usage.Term(each.name(), each.paragraphs().get(0)))
            .toList();
    return new Usage(
        "",
        "[-h | -V | COMMAND]",
        PARAGRAPHS,
        List.of(
            new Usage.OptionSection("Options", List.of(Usage.HELP, VERSION)),
            new Usage.TermSection("Commands", summaries)));
  }
}
