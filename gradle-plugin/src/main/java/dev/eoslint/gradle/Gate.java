package dev.eoslint.gradle;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.gradle.api.Action;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.provider.Provider;
import org.gradle.api.publish.ivy.tasks.PublishToIvyRepository;
import org.gradle.api.publish.maven.tasks.AbstractPublishToMaven;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.language.base.plugins.LifecycleBasePlugin;

/** Puts the check of a project before the {@code check} and the publishing of all it covers. */
record Gate(Project project, TaskProvider<CheckTask> check) {
  private static final String CHECK = LifecycleBasePlugin.CHECK_TASK_NAME;

  /** Gradle also takes abbreviations, such as {@code eC}. A wrong match only reports more. */
  private static final Pattern NAME_OF_CHECK =
      Pattern.compile("(.*:)?eo?s?l?i?n?t?-?c?h?e?c?k?", Pattern.CASE_INSENSITIVE);

  void install() {
    Provider<SharedSet> failed = SharedSet.named("eoslintFailedChecks", project);
    check.configure(task -> {
      task.usesService(failed);
      task.getFailedChecks().set(failed);
    });
    for (Project each : project.getAllprojects()) {
      each.getPlugins().withType(LifecycleBasePlugin.class, any -> joinCheckOf(each));
      holdPublishingOf(each, failed);
    }
    project.getGradle().getTaskGraph().whenReady(this::select);
  }

  private void joinCheckOf(Project covered) {
    // A subproject may still apply the plugin itself, and then has a check with its own properties.
    Provider<List<TaskProvider<CheckTask>>> nearest =
        project.provider(() -> hasNearerCheck(covered) ? List.of() : List.of(check));
    covered.getTasks().named(CHECK, task -> task.dependsOn(nearest));
  }

  private boolean hasNearerCheck(Project covered) {
    return !covered.getPath().equals(project.getPath())
        && (covered.getTasks().getNames().contains(check.getName())
            || hasNearerCheck(Objects.requireNonNull(covered.getParent())));
  }

  private void holdPublishingOf(Project covered, Provider<SharedSet> failed) {
    String path = path();
    Action<Task> hold =
        task -> {
          task.mustRunAfter(check);
          // With --continue, Gradle keeps the order, but goes on after a failure.
          task.usesService(failed);
          task.onlyIf(path + " has not failed", any -> !SharedSet.valuesOf(failed).contains(path));
        };
    covered.getTasks().withType(AbstractPublishToMaven.class).configureEach(hold);
    covered.getTasks().withType(PublishToIvyRepository.class).configureEach(hold);
  }

  /** Narrows the check to some subprojects if nothing but their {@code check} asks for it. */
  private void select(TaskExecutionGraph graph) {
    if (!graph.hasTask(path()) || mayBeRequested()) {
      return;
    }
    CheckTask own = check.get();
    List<Task> askers =
        graph.getAllTasks().stream()
            .filter(task ->
                graph.getDependencies(task).contains(own)
                    || task.getFinalizedBy().getDependencies(task).contains(own))
            .toList();
    if (askers.stream().allMatch(this::isCheckOfSubproject)) {
      askers.stream()
          .flatMap(task -> ProjectDescription.folders(task.getProject()).stream())
          .distinct()
          .sorted()
          .forEach(folder -> own.override("selected", folder));
    }
  }

  /** The graph does not tell which tasks the user has named, or an including build needs. */
  private boolean mayBeRequested() {
    return project.getGradle().getParent() != null
        || project.getGradle().getStartParameter().getTaskNames().stream()
            .anyMatch(NAME_OF_CHECK.asMatchPredicate());
  }

  private boolean isCheckOfSubproject(Task task) {
    return task.getName().equals(CHECK) && project.getSubprojects().contains(task.getProject());
  }

  private String path() {
    return project.absoluteProjectPath(check.getName());
  }
}
