package dev.eoslint.analyzer.source.git;

import dev.eoslint.analyzer.source.path.RunThread;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Runs Git in one folder. The installed command is used rather than a library because it reads
 * whatever it has checked out: linked work trees, partial clones, any hash or ref format.
 */
public record Git(Path folder) {

  /** Hooks export these, relative to a folder and a repository that may not be ours. */
  private static final Set<String> LOCATION_VARIABLES =
      Set.of("GIT_COMMON_DIR", "GIT_DIR", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_WORK_TREE");

  /** Returns the answer to a query, or nothing if Git says with exit code 1 that there is none. */
  public Optional<String> query(String... arguments) throws GitException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    return run(List.of(), stream -> stream.transferTo(output), Set.of(0, 1), arguments) == 0
        ? Optional.of(output.toString(StandardCharsets.UTF_8).strip())
        : Optional.empty();
  }

  /** Returns the NUL-terminated records that a command prints. */
  public List<String> records(String... arguments) throws GitException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    pipe(List.of(), stream -> stream.transferTo(output), arguments);
    return output.size() == 0
        ? List.of()
        : List.of(output.toString(StandardCharsets.UTF_8).split("\0"));
  }

  /** Feeds lines to a command and passes its output to {@code reader}. */
  public void pipe(List<String> input, OutputReader reader, String... arguments)
      throws GitException {
    run(input, reader, Set.of(0), arguments);
  }

  private int run(
      List<String> input, OutputReader reader, Set<Integer> expectedExitCodes, String... arguments)
      throws GitException {
    Process process = start(arguments);
    try (InputStream output = process.getInputStream()) {
      // Each pipe needs its own thread: Git blocks as soon as one of them is full.
      Future<Void> feeding = inBackground(() -> feed(process, input));
      Future<byte[]> errors = inBackground(process.getErrorStream()::readAllBytes);
      reader.read(output);
      if (!expectedExitCodes.contains(process.waitFor())) {
        throw failure(arguments[0], new String(errors.get(), StandardCharsets.UTF_8).strip());
      }
      feeding.get();
      return process.exitValue();
    } catch (IOException | ExecutionException failure) {
      throw failure(arguments[0], String.valueOf(failure.getMessage()));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw failure(arguments[0], "interrupted");
    } finally {
      process.destroy();
    }
  }

  private Process start(String... arguments) throws GitException {
    // Reading the index would start the file system monitor that the repository configures.
    List<String> command = new ArrayList<>(List.of("git", "-c", "core.fsmonitor="));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().keySet().removeAll(LOCATION_VARIABLES);
    builder.environment().put("GIT_TERMINAL_PROMPT", "0");
    try {
      return builder.start();
    } catch (IOException missing) {
      throw new GitException(
          "Comparing with a revision needs 'git' on the PATH. " + missing.getMessage());
    }
  }

  private static @Nullable Void feed(Process process, List<String> lines) throws IOException {
    try (Writer input = process.outputWriter(StandardCharsets.UTF_8)) {
      for (String line : lines) {
        input.write(line + "\n");
      }
    }
    return null;
  }

  private static <T> Future<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new RunThread(task, "eoslint-git", 0).start();
    return task;
  }

  private GitException failure(String command, String reason) {
    return new GitException("'git %s' failed in '%s': %s".formatted(command, folder, reason));
  }

  /** Consumes the whole output of a command. */
  @FunctionalInterface
  public interface OutputReader {
    void read(InputStream output) throws IOException;
  }
}
