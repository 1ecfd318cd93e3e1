package dev.eoslint.gradle;

import java.io.IOException;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Accepts the current findings, so that {@code eoslintCheck} reports only new ones. */
@UntrackedTask(because = "It changes a file that is under version control.")
public abstract class BaselineTask extends EoslintTask {
  /** Only removes the entries whose finding is gone. */
  @Option(option = "prune", description = "Only removes the entries whose finding is gone.")
  public void usePrune(boolean value) {
    override("prune", value);
  }

  /** Does the work. */
  @TaskAction
  public void baseline() throws IOException {
    run("baseline");
  }
}
