package dev.eoslint.maven;

import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.RepositorySystem;
import org.sonatype.plexus.build.incremental.BuildContext;

/**
 * Begins the analysis for <code>check</code>, so that it runs beside compilation and tests. Put
 * both goals into one execution. <code>check</code> collects the result, and analyzes again if an
 * input has changed since.
 *
 * <p>The first module that gets to <code>check</code> waits for the result. The goal does nothing
 * if the build ends before <code>check</code>, or has Kotlin code still to compile.
 */
@Mojo(name = "start", defaultPhase = LifecyclePhase.PROCESS_RESOURCES, threadSafe = true)
public final class StartMojo extends GateMojo {

  private final Build build;
  private final BuildContext context;

  /**
   * Skips the goal.
   *
   * @since 0.1.0
   */
  @Parameter(property = CheckMojo.SKIP_PROPERTY, defaultValue = "false")
  private boolean skip;

  /** Creates the goal for one execution in one project. */
  @Inject
  public StartMojo(
      MavenSession session,
      MojoExecution execution,
      ProjectDependenciesResolver resolver,
      RepositorySystem repositories,
      BuildContext context) {
    super(new LayoutLibrary(repositories, session, execution));
    this.build = new Build(session, execution, resolver);
    this.context = context;
  }

  @Override
  public void execute() throws MojoExecutionException {
    if (!skip && !IdeMarkers.areShownBy(context) && build.willCheck() && !build.awaitsKotlin()) {
      runner(build).startEarly(checkOptions());
    }
  }
}
