package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.RuleGroup;
import dev.eoslint.analyzer.rule.RuleDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Rules under the headings of their groups, for people. Each text has a final line feed. */
public final class GroupListing {

  private final RuleCatalogue catalogue;

  /** Creates the listing of the rules in {@code catalogue}. */
  public GroupListing(RuleCatalogue catalogue) {
    this.catalogue = catalogue;
  }

  /** Returns every rule once: the four main checks first, and the rules without a group last. */
  public String text() {
    List<String> sections = new ArrayList<>();
    for (RuleGroup group : catalogue.groups()) {
      sections.add(isMainChecks(group) ? heading(group) + partsOf(group) : section(group));
    }
    List<RuleDescription> others =
        catalogue.rules().stream()
            .filter(rule -> catalogue.namesFor(rule.name()).size() == 1)
            .toList();
    if (!others.isEmpty()) {
      sections.add("Other rules\n" + table(others));
    }
    return String.join("\n", sections);
  }

  /** Returns the rules of one group, and where its name can be used. */
  public String explanation(RuleGroup group) {
    return section(group)
        + (isMainChecks(group) ? "\n" + partsOf(group) : "")
        + "\nThe name of a group works wherever that of a rule does: in a selection, in the\n"
        + "settings file and in a suppression.\n";
  }

  private static boolean isMainChecks(RuleGroup group) {
    return group.name().equals(RuleGroup.MAIN_CHECKS);
  }

  private String partsOf(RuleGroup whole) {
    return catalogue.groups().stream()
        .filter(group -> !group.equals(whole) && whole.ruleNames().containsAll(group.ruleNames()))
        .map(RuleGroup::name)
        .collect(Collectors.joining(", ", "It holds the groups ", ".\n"));
  }

  private String section(RuleGroup group) {
    return heading(group) + table(group.rules());
  }

  private static String heading(RuleGroup group) {
    return group.name() + ": " + group.title() + "\n";
  }

  private String table(List<RuleDescription> rules) {
    return new RuleTable(rules, catalogue.onByDefault()).text().indent(2);
  }
}
