package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.RuleGroup;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.GroupListing;
import dev.eoslint.reports.RuleExplanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Prints the page of one rule, or the rules of one group. */
final class ExplainCommand implements Command {

  private static final Usage.Term RULE =
      new Usage.Term("RULE", "The name of the rule, or of a group to list its rules.");

  private static final Usage USAGE =
      new Usage(
          "explain",
          "[-h] RULE",
          List.of("Explains a rule: what it reports, why it matters and how to fix it."),
          List.of(
              new Usage.TermSection("Parameters", List.of(RULE)),
              new Usage.OptionSection("Options", List.of(Usage.HELP))));

  private final Supplier<Linter> linter;
  private final Surroundings surroundings;

  ExplainCommand(Supplier<Linter> linter, Surroundings surroundings) {
    this.linter = linter;
    this.surroundings = surroundings;
  }

  @Override
  public Usage usage() {
    return USAGE;
  }

  @Override
  public ExitCode run(Arguments arguments) throws UsageException, IOException {
    arguments.requireParameters(RULE.label());
    String name = arguments.parameters().get(0);
    RuleCatalogue catalogue = linter.get().catalogue();
    Optional<RuleGroup> group = catalogue.findGroup(name);
    if (group.isPresent()) {
      String table = new GroupListing(catalogue).explanation(group.get());
      surroundings.out().write(table.getBytes(StandardCharsets.UTF_8));
      return ExitCode.CLEAN;
    }
    Optional<RuleDescription> rule = catalogue.find(name);
    if (rule.isEmpty()) {
      throw new UsageException(catalogue.unknown(name) + " 'eoslint rules' lists all rules.");
    }
    String text =
        new RuleExplanation(
                rule.get(), catalogue.onByDefault().contains(name), Commands.COMMAND_LINE)
            .text();
    surroundings.forProse(surroundings.out()).write(text.getBytes(StandardCharsets.UTF_8));
    return ExitCode.CLEAN;
  }
}
