package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.model.Site;

/**
 * The name of a rule as a suppression writes it.
 *
 * @param name what is written, which need not be the name of a rule
 * @param site where it is written
 */
public record RuleName(String name, Site site) {

  /** Returns whether it stands for the findings of {@code rule}. */
  public boolean accepts(String rule) {
    return name.equals(rule) || name.equals(SiblingRules.generalOf(rule));
  }
}
