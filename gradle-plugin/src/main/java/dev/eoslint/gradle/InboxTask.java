package dev.eoslint.gradle;

import java.io.IOException;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Writes the inbox classes that the findings name, and prints the SQL for their table. */
@UntrackedTask(because = "It adds to the sources.")
public abstract class InboxTask extends EoslintTask {
  /** Also writes the statements that create the table to this new file. */
  @Option(
      option = "migration",
      description = "Also writes the SQL for the table to this new FILE, relative to the project.")
  public void useMigration(String value) {
    override("migration", value);
  }

  /** Does the work. */
  @TaskAction
  public void write() throws IOException {
    run("add-inbox");
  }
}
