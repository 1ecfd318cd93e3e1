package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.rule.RuleDescription;
import java.util.List;

/**
 * Rules that can be named together wherever one rule can be named.
 *
 * @param name the kebab-case name
 * @param title a short noun phrase
 * @param rules its rules, never none
 */
@Api
public record RuleGroup(@Api String name, @Api String title, List<RuleDescription> rules) {

  /** The name of the group that holds the groups of the four main checks. */
  public static final String MAIN_CHECKS = "main-checks";

  /** Copies the rules. */
  public RuleGroup {
    rules = List.copyOf(rules);
  }

  /** Returns the names of its rules. */
  @Api
  public List<String> ruleNames() {
    return rules.stream().map(RuleDescription::name).toList();
  }
}
