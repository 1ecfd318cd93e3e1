package dev.eoslint.gradle;

import java.io.IOException;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Prints the page of a rule, or lists all rules. */
@UntrackedTask(because = "It only prints.")
public abstract class ExplainTask extends EoslintTask {
  /** The name of the rule or group. */
  @Option(option = "rule", description = "The name of the rule or group.")
  public void useRule(String value) {
    override("rule", value);
  }

  /** Does the work. */
  @TaskAction
  public void explain() throws IOException {
    run("explain");
  }
}
