package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.reports.GroupListing;
import dev.eoslint.rules.BuiltInRules;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugins.annotations.Mojo;

/** Lists all rules by group, with severity, confidence and whether they are on by default. */
@Mojo(name = "rules", aggregator = true, requiresProject = false, threadSafe = true)
public final class RulesMojo extends AbstractMojo {

  @Override
  public void execute() {
    RuleCatalogue catalogue = new Linter(BuiltInRules.ruleSet()).catalogue();
    getLog().info(System.lineSeparator() + new GroupListing(catalogue).text());
  }
}
