package dev.eoslint.gradle;

import java.io.IOException;
import java.nio.file.Files;
import org.gradle.api.DefaultTask;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.OutputFile;
import org.gradle.api.tasks.TaskAction;
import org.gradle.work.DisableCachingByDefault;

/**
 * Writes what Gradle knows about one project to a file. The analysis covers all projects, but only
 * a task of its own may resolve the dependencies of a project.
 */
@DisableCachingByDefault(because = "It only writes its input.")
public abstract class DescriptionTask extends DefaultTask {
  /** The description. */
  @Input
  public abstract ListProperty<String> getLines();

  /** Where it goes. */
  @OutputFile
  public abstract RegularFileProperty getFile();

  /** Writes it. */
  @TaskAction
  public void write() throws IOException {
    Files.write(getFile().get().getAsFile().toPath(), getLines().get());
  }
}
