package dev.eoslint.gradle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.gradle.api.Task;
import org.gradle.api.specs.Spec;

/**
 * Asks eoslint whether the files that it reads are as they were when the check last passed. Gradle
 * cannot tell: deployment files may lie above the build, and the settings name further files.
 */
final class NothingChanged implements Spec<Task> {
  @Override
  public boolean isSatisfiedBy(Task task) {
    CheckTask check = (CheckTask) task;
    try {
      return check.getStateFile().get().getAsFile().isFile()
          && check.fork("up-to-date", new ByteArrayOutputStream()).isEmpty();
    } catch (IOException unknown) {
      // The check itself then says what is wrong.
      return false;
    }
  }
}
