package dev.eoslint.gradle;

import java.io.IOException;
import java.util.List;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.UntrackedTask;
import org.gradle.api.tasks.options.Option;

/** Shows what each pipeline guarantees, and where exactly-once ends. */
@UntrackedTask(because = "It prints the map.")
public abstract class MapTask extends EoslintTask {
  /** A map to write: NAME or NAME=FILE. Repeatable. */
  @Option(option = "format", description = "A map to write: NAME or NAME=FILE. Repeatable.")
  public void useFormat(List<String> values) {
    values.forEach(value -> override("format", value));
  }

  /** Fails if the Markdown map is stale, instead of writing it. */
  @Option(
      option = "check-map",
      description = "Fails if the Markdown map is stale, instead of writing it.")
  public void useCheckMap(boolean value) {
    override("checkMap", value);
  }

  /** Lists everything that was not checked. */
  @Option(option = "show-gaps", description = "Lists everything that was not checked.")
  public void useShowGaps(boolean value) {
    override("showGaps", value);
  }

  /** Does the work. */
  @TaskAction
  public void map() throws IOException {
    run("map");
  }
}
