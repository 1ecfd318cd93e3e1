package dev.eoslint.gradle;

import java.io.IOException;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Applies the automatic fixes. It fails only if a file could not be written. */
@UntrackedTask(because = "It changes the sources.")
public abstract class FixTask extends EoslintTask {
  /** Prints the changes as a unified diff, and writes nothing. */
  @Option(
      option = "diff",
      description = "Prints the changes as a unified diff, and writes nothing.")
  public void useDiff(boolean value) {
    override("diff", value);
  }

  /** Also applies the unsafe fixes. */
  @Option(option = "unsafe", description = "Also applies the unsafe fixes.")
  public void useUnsafe(boolean value) {
    override("unsafe", value);
  }

  /** Includes the findings that the baseline accepts. */
  @Option(option = "no-baseline", description = "Includes the findings that the baseline accepts.")
  public void useNoBaseline(boolean value) {
    override("noBaseline", value);
  }

  /** Does the work. */
  @TaskAction
  public void fix() throws IOException {
    run("fix");
  }
}
