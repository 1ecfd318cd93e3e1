package dev.eoslint.maven;

import dev.eoslint.maven.BuildModule.Kind;
import dev.eoslint.maven.BuildModule.Role;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/** Tells from the POMs and the command line what each project is to the check. */
record ModuleRoles(MavenSession session, GoalBinding binding) {

  Role roleOf(MavenProject project) {
    Role role = roleIfBuilt(project);
    if (session.getProjects().contains(project)) {
      return role;
    }
    // A module can fail for an earlier one: that one lacks the goal, or only later Kotlin code
    // shows
    // its finding. Maven then advises a build that leaves the earlier one out, and that must not
    // pass.
    boolean othersFailForIt =
        role == Role.LEAVES_TO_OTHERS || (role == Role.REPORTS && hasKotlin());
    return othersFailForIt && isResumed() ? Role.LEAVES_TO_OTHERS : Role.KEEPS_SILENT;
  }

  /**
   * Modules that do not inherit from the POM that lists them lack its configuration, so it speaks
   * for them also when the goal is called by name.
   */
  private Role roleIfBuilt(MavenProject project) {
    Role role = binding.roleOf(project);
    MavenProject top = session.getTopLevelProject();
    boolean inAggregator =
        role == Role.REPORTS
            && !binding.isDeclaredIn(project)
            && session.getProjects().contains(top)
            && binding.isDeclaredIn(top)
            && binding.roleOf(top) == Role.REPORTS;
    return inAggregator ? Role.LEAVES_TO_OTHERS : role;
  }

  Kind kindOf(MavenProject project) {
    if (!project.getModules().isEmpty()) {
      return Kind.AGGREGATOR;
    }
    boolean needed =
        MavenExecutionRequest.REACTOR_MAKE_UPSTREAM.equals(session.getRequest().getMakeBehavior())
            && session.getProjects().contains(project)
            && !session.getProjectDependencyGraph().getDownstreamProjects(project, false).isEmpty();
    return needed ? Kind.PREREQUISITE : Kind.REQUESTED;
  }

  private boolean hasKotlin() {
    return session.getProjects().stream().anyMatch(each -> new KotlinCompilation(each).exists());
  }

  /** Maven 4 adds {@code --resume}, which the API of Maven 3 cannot ask for. */
  private boolean isResumed() {
    MavenExecutionRequest request = session.getRequest();
    try {
      return request.getResumeFrom() != null
          || (boolean) MavenExecutionRequest.class.getMethod("isResume").invoke(request);
    } catch (ReflectiveOperationException maven3) {
      return false;
    }
  }
}
