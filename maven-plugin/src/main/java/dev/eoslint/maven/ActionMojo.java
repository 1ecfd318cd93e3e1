package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.FailingLevel;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameter that <code>fix</code> and <code>baseline</code> share. */
public abstract class ActionMojo extends AnalysisMojo {
  /**
   * The lowest severity that fails the build, as for <code>check</code>. Milder findings are left
   * alone, unless <code>select</code> names their rule. With <code>never</code>, that is infos.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.failOn")
  private @Nullable String failOn;

  final Optional<FailingLevel> failOn() throws MojoExecutionException {
    return ParameterWord.read("failOn", failOn, FailingLevel.words(), FailingLevel::of);
  }
}
