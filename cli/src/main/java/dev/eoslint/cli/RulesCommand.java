package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.reports.GroupListing;
import dev.eoslint.reports.RuleTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.cli.Option;

/** Prints all rules. */
final class RulesCommand implements Command {

  /** Where the index of rules finds the pages. */
  private static final String PAGES = "rules/";

  private static final Option MARKDOWN =
      Usage.flag("markdown", "Print a table in Markdown, with links to the pages.");

  private static final Usage USAGE =
      new Usage(
          "rules",
          "[-h] [--markdown]",
          List.of(
              "Lists all rules by group, with severity, confidence, default and whether they are fixable.",
              "The name of a group works wherever that of a rule does. In a pipe, each line after the first is a rule, and ends with its groups."),
          List.of(new Usage.OptionSection("Options", List.of(Usage.HELP, MARKDOWN))));

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;

  RulesCommand(Supplier<Linter> linter, Surroundings surroundings) {
    this.linter = linter;
    this.surroundings = surroundings;
  }

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments) throws UsageException, IOException {
    arguments.requireParameters();
    RuleCatalogue catalogue = linter.get().catalogue();
    RuleTable table = RuleTable.byGroup(catalogue);
    String text;
    if (arguments.has(MARKDOWN)) {
      text = table.markdown(PAGES);
    } else {
      // Scripts read one rule from each line, so only a terminal gets headings.
      text = surroundings.terminal() ? new GroupListing(catalogue).text() : table.text();
    }
    surroundings.out().write(text.getBytes(StandardCharsets.UTF_8));
    return ExitCode.CLEAN;
  }
}
