package dev.eoslint.drills;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * An application in a process of its own. Its output goes to the test's, unless it is redirected.
 */
@Api
public final class ChildProcess implements Application {
  private final ProcessBuilder command;

  private ChildProcess(ProcessBuilder command) {
    this.command = command;
  }

  /** Runs any command. It must stay in the foreground. */
  @Api
  public static ChildProcess of(ProcessBuilder command) {
    return new ChildProcess(command);
  }

  /** Runs a main class with the test's Java and class path. */
  @Api
  public static ChildProcess java(Class<?> main, String... arguments) {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), main.getName());
    command.command().addAll(List.of(arguments));
    // A class path can be too long for a command line.
    command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    return of(command);
  }

  @Override
  public AutoCloseable start() throws IOException {
    return new ProcessTree(command.start());
  }
}
