package dev.eoslint.gradle;

import java.io.IOException;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Accepts the current findings, so that {@code eoslintCheck} reports only new ones. */
@UntrackedTask(because = "It changes a file that is under version control.")
public abstract class BaselineTask extends EoslintTask {
  /** Removes stale entries and updates the others, but adds none. */
  @Option(
      option = "prune",
      description = "Removes stale entries and updates the others, but adds none.")
  public void usePrune(boolean value) {
    override("prune", value);
  }

  /** Does the work. */
  @TaskAction
  public void baseline() throws IOException {
    run("baseline");
  }
}
