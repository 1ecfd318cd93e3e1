package dev.eoslint.proofs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A Java process whose standard output and error are kept. Closing it kills it. */
final class ChildJvm implements AutoCloseable {

  /** These processes are short-lived, so startup time matters more than peak speed. */
  private static final List<String> OPTIONS =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dfile.encoding=UTF-8");

  private final Process process;
  private final Path log;

  private ChildJvm(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /** Starts {@code java} with these arguments. */
  static ChildJvm start(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(OPTIONS);
    command.addAll(arguments);
    try {
      Path log = Files.createTempFile("eoslint-proof", ".log");
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
      return new ChildJvm(builder.start(), log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a main class with the class path of this test. */
  static ChildJvm ofMain(Class<?> main, String... arguments) {
    return start(System.getProperty("java.class.path"), main.getName(), List.of(arguments));
  }

  /** Starts a main class with the class path of eoslint and the broker. */
  static ChildJvm ofTool(String main, List<String> arguments) {
    try (InputStream file = ChildJvm.class.getResourceAsStream("/tools-classpath.txt")) {
      Objects.requireNonNull(file, "Build verification/framework-proofs/support with Maven first.");
      return start(new String(file.readAllBytes(), UTF_8).strip(), main, arguments);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ChildJvm start(String classPath, String main, List<String> arguments) {
    List<String> all = new ArrayList<>(List.of("-cp", classPath, main));
    all.addAll(arguments);
    return start(all);
  }

  /** Returns all that it has printed so far. */
  String output() {
    try {
      return new String(Files.readAllBytes(log), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for a whole line that contains {@code text}, and returns the first one. */
  @CanIgnoreReturnValue
  String awaitLine(String text) {
    try {
      Until.holds("it prints " + text, () -> !process.isAlive() || line(text).isPresent());
    } catch (AssertionError timeout) {
      throw new AssertionError(timeout.getMessage() + "\n" + output(), timeout);
    }
    return line(text)
        .orElseThrow(() -> new AssertionError("It ended without " + text + "\n" + output()));
  }

  private Optional<String> line(String text) {
    String output = output();
    return output
        .substring(0, output.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> line.contains(text))
        .findFirst();
  }

  /** Closes its standard input, waits until it has ended, and returns its exit code. */
  @CanIgnoreReturnValue
  int awaitExit() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Until.holds("the process has ended", () -> !process.isAlive());
    return process.exitValue();
  }

  /** Ends it as a crash would: no shutdown hook runs. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
    try {
      Files.deleteIfExists(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
