package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.GroupListing;
import dev.eoslint.reports.RuleExplanation;
import dev.eoslint.rules.BuiltInRules;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Explains a rule: what it reports, why it matters and how to fix it. */
@Mojo(name = "explain", requiresProject = false, threadSafe = true)
public final class ExplainMojo extends AbstractMojo {

  /**
   * The name of the rule, or of a group to list its rules.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.rule")
  private @Nullable String rule;

  @Override
  public void execute() throws MojoExecutionException {
    RuleCatalogue catalogue = new Linter(BuiltInRules.ruleSet()).catalogue();
    if (rule == null) {
      throw new MojoExecutionException(
          "Name a rule with -Deoslint.rule=NAME. There are: %s."
              .formatted(String.join(", ", catalogue.names())));
    }
    String name = rule;
    String text =
        catalogue
            .find(name)
            .map(found ->
                new RuleExplanation(found, catalogue.onByDefault().contains(name), Commands.MAVEN)
                    .text())
            .or(() -> catalogue.findGroup(name).map(new GroupListing(catalogue)::explanation))
            .orElseThrow(() -> new MojoExecutionException(catalogue.unknown(name)));
    getLog().info(System.lineSeparator() + text);
  }
}
