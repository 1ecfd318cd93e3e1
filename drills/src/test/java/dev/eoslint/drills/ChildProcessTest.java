package dev.eoslint.drills;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChildProcessTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void wholeTreeEndsAndOnlyAKillSkipsShutdownHooks(boolean kill) throws Exception {
    Path marker = folder.resolve("running");
    List<ProcessHandle> processes;
    try (var tree = (ProcessTree) ChildProcess.java(Launcher.class, marker.toString()).start()) {
      awaitFile(marker);
      processes = ProcessHandle.current().descendants().toList();
      if (kill) {
        tree.kill();
      }
    }

    assertThat(processes).hasSize(2).noneMatch(ProcessTree::isRunning);
    assertThat(Files.exists(marker)).isEqualTo(kill);
  }

  @Test
  void childOfAFailedScriptEnds() throws Exception {
    Process script =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                System.getProperty("java.class.path"),
                Launcher.class.getName(),
                folder.resolve("running").toString())
            .start();
    awaitFile(folder.resolve("running"));
    List<ProcessHandle> orphans = script.descendants().toList();

    try (var tree = new ProcessTree(script)) {
      script.destroyForcibly().waitFor();
    }

    assertThat(orphans).hasSize(1).noneMatch(ProcessTree::isRunning);
  }

  private static void awaitFile(Path file) throws Exception {
    new Waiter(Duration.ofMinutes(1))
        .until(
            () -> Files.exists(file),
            InconclusiveDrillError.Reason.COULD_NOT_RUN,
            () -> "no start");
  }

  /** Stands for a start script, which passes no signal on. */
  static final class Launcher {
    public static void main(String[] args) throws Exception {
      String java = ProcessHandle.current().info().command().orElseThrow();
      new ProcessBuilder(
              java, "-cp", System.getProperty("java.class.path"), Service.class.getName(), args[0])
          .start()
          .waitFor();
    }
  }

  static final class Service {
    public static void main(String[] args) throws Exception {
      new File(args[0]).deleteOnExit();
      Files.createFile(Path.of(args[0]));
      Thread.currentThread().join();
    }
  }
}
