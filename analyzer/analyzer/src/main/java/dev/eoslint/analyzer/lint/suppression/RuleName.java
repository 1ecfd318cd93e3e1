package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * The name of a rule or group as a suppression writes it.
 *
 * @param name what is written, which need not be the name of a rule
 * @param site where it is written
 * @param rules the rules of the group, or else the name itself
 */
public record RuleName(String name, Site site, List<String> rules) {

  /** Creates a name that stands for itself. */
  public RuleName(String name, Site site) {
    this(name, site, List.of(name));
  }

  /** Returns whether it stands for the findings of {@code rule}. */
  public boolean accepts(String rule) {
    return rules.contains(rule)
        || rules.contains(SiblingRules.generalOf(rule))
        || rules.contains(SiblingRules.graverThan(rule));
  }
}
