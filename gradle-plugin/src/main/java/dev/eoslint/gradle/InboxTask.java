package dev.eoslint.gradle;

import java.io.IOException;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;

/** Writes the inbox classes that the findings name, and their tables. It overwrites nothing. */
@UntrackedTask(because = "It adds to the sources.")
public abstract class InboxTask extends EoslintTask {

  /** Does the work. */
  @TaskAction
  public void write() throws IOException {
    run("add-inbox");
  }
}
