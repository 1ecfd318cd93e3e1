package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import dev.eoslint.benchmarks.report.Launcher;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Runs the command lines of one build in one JVM, since starting it costs far more than a small
 * case. After a fault that JVM is given up, and a new process has the last word.
 */
public final class Worker implements Launcher, AutoCloseable {
  private static final int FAULT = 3;
  private static final int KILLED = 137;

  private final List<String> command;
  private final Launcher cold;
  private final Runnable onEnd;
  private Optional<Process> running = Optional.empty();

  /**
   * Creates a worker, whose JVM starts when it is needed.
   *
   * @param onEnd called when the JVM has ended without an answer
   */
  Worker(LaunchScript script, Path jar, Runnable onEnd) throws IOException {
    this.command = script.command(starterOf(jar));
    this.cold = Launcher.of(script.command(jar));
    this.onEnd = onEnd;
  }

  /** Returns a worker that starts {@code jar} with the launcher of {@code distribution}. */
  public static Worker of(Path distribution, Path jar) throws IOException {
    return new Worker(new LaunchScript(distribution), jar, () -> {});
  }

  /** The launcher takes only a jar, so this one names the main class and the class path. */
  private static Path starterOf(Path jar) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, WorkerMain.class.getName());
    attributes.put(
        Attributes.Name.CLASS_PATH,
        jar.toUri() + " " + WorkerMain.class.getProtectionDomain().getCodeSource().getLocation());
    Path starter = jar.resolveSibling("worker-" + jar.getFileName());
    new JarOutputStream(Files.newOutputStream(starter), manifest).close();
    return starter;
  }

  @Override
  public Outcome run(List<String> arguments, Path folder, Duration patience)
      throws IOException, InterruptedException {
    Process process =
        running.isPresent()
            ? running.get()
            : new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    running = Optional.of(process);
    FutureTask<Outcome> answer = new FutureTask<>(() -> ask(process, arguments, folder));
    new Thread(answer, "worker-answer").start();
    try {
      Outcome outcome = answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      if (outcome.exitCode() != FAULT) {
        return outcome;
      }
    } catch (TimeoutException late) {
      close();
      return new Outcome(KILLED, "", "", patience, Duration.ZERO, OptionalLong.empty());
    } catch (ExecutionException ended) {
      onEnd.run();
    }
    close();
    return cold.run(arguments, folder, patience);
  }

  private static Outcome ask(Process process, List<String> arguments, Path folder)
      throws IOException {
    DataOutputStream request = new DataOutputStream(process.getOutputStream());
    request.writeUTF(folder.toRealPath().toString());
    request.writeUTF(String.join("\0", arguments));
    request.flush();
    return OutcomeBytes.read(new DataInputStream(process.getInputStream()));
  }

  @Override
  public void close() {
    running.ifPresent(Process::destroyForcibly);
    running = Optional.empty();
  }
}
