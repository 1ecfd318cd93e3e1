package dev.eoslint.maven;

import dev.eoslint.fork.ClassDataArchive;
import dev.eoslint.maven.Messages.Collect;
import dev.eoslint.maven.Messages.Collected;
import dev.eoslint.maven.Messages.Order;
import dev.eoslint.maven.Messages.Rendered;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/** Maven's end of the pipes to a JVM that runs {@link AnalysisMain}. */
final class AnalysisProcess implements Outputs {

  private static final int SECONDS_TO_END = 5;
  private static final int SECONDS_TO_ARCHIVE = 60;
  private static final int LINES_OF_REASON = 20;

  private final Process process;
  private final ClassDataArchive archive;
  private final Log log;

  /** A large order fills the pipe, and the build must not wait until the JVM is up and reads. */
  private final ExecutorService sender = Executors.newSingleThreadExecutor(Daemons::of);

  /** An empty answer tells that the output of the process has ended. */
  private final BlockingQueue<Optional<Object>> answers = new LinkedBlockingQueue<>();

  private final BlockingQueue<String> printed = new LinkedBlockingQueue<>();
  private Optional<String> death = Optional.empty();

  private volatile String status = "starting";
  private boolean analyzed;

  /** Connects to a JVM, which prepares itself until it gets its order. */
  AnalysisProcess(AnalysisJvm.Started jvm, Log log) {
    this.process = jvm.process();
    this.archive = jvm.archive();
    this.log = log;
    Daemons.of(this::receive).start();
  }

  /** Sends the JVM its order, and returns this process. */
  AnalysisProcess given(Order order) {
    send(order);
    return this;
  }

  /** Waits for an early analysis, and tells whether its result still holds. */
  Collected collect() throws MojoExecutionException {
    return (Collected) ask(new Collect());
  }

  @Override
  public Transcript get(GoalOutput output) throws MojoExecutionException {
    Object answer = ask(output);
    if (answer instanceof RemoteFailure failure) {
      throw failure.toException();
    }
    try {
      Transcript rendered = ((Rendered) answer).decode();
      analyzed = true;
      return rendered;
    } catch (IOException damaged) {
      throw Analyzer.fault(damaged);
    }
  }

  @Override
  public boolean areReused() {
    return false;
  }

  /**
   * Ends the process. It first gets time to delete its temporary files, and to write its archive.
   */
  @Override
  public void end() {
    if (sender.isShutdown()) {
      return;
    }
    sender.execute(this::closeInput);
    sender.shutdown();
    boolean archives = analyzed && archive.isWritten();
    try {
      if (!process.waitFor(archives ? SECONDS_TO_ARCHIVE : SECONDS_TO_END, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      if (archives) {
        archive.keep(/* whole= */ !process.isAlive() && process.exitValue() == 0);
      }
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    } finally {
      archive.discard();
    }
  }

  private Object ask(Object request) throws MojoExecutionException {
    try {
      if (death.isEmpty()) {
        send(request);
        Optional<Object> answer = LoggedWait.until(answers::poll, () -> status, log);
        if (answer.isPresent()) {
          takePrinted().forEach(log::info);
          return answer.get();
        }
        death = Optional.of(reasonOfDeath());
      }
      throw new MojoExecutionException(death.get());
    } catch (InterruptedException interrupted) {
      death = Optional.of("eoslint was interrupted.");
      end();
      Thread.currentThread().interrupt();
      throw new MojoExecutionException(death.get(), interrupted);
    }
  }

  private String reasonOfDeath() throws InterruptedException {
    if (!process.waitFor(SECONDS_TO_END, TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    List<String> lines = new ArrayList<>();
    lines.add("The JVM of eoslint ended with exit code %s.".formatted(process.waitFor()));
    lines.addAll(reasonIn(takePrinted()));
    lines.add(
        "Check the parameter 'jvmArgs' and the free memory, or analyze in Maven's JVM with"
            + " -Deoslint.fork=false.");
    return String.join("\n", lines);
  }

  /**
   * Returns the last lines, or the first of Java's report of a crash, which begins with its cause.
   */
  private static List<String> reasonIn(List<String> output) {
    int report = output.indexOf("#");
    int first = report >= 0 ? report : Math.max(0, output.size() - LINES_OF_REASON);
    return output.subList(first, Math.min(output.size(), first + LINES_OF_REASON));
  }

  /** Maven's own JVM has already told which options it picked up from the environment. */
  private List<String> takePrinted() {
    List<String> lines = new ArrayList<>();
    printed.drainTo(lines);
    return lines.stream()
        .filter(line -> !line.matches("(NOTE: )?Picked up \\w+: .*"))
        .map(Printable::lines)
        .toList();
  }

  private void send(Object message) {
    sender.execute(() -> {
      try {
        MessageLines.write(message, process.getOutputStream());
      } catch (IOException ended) {
        // The receiver sees the end too, with the reason that the process has printed.
      } catch (RuntimeException unsendable) {
        printed.add(unsendable.toString());
        process.destroy();
      }
    });
  }

  private void closeInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException ended) {
      // The process is gone already.
    }
  }

  private void receive() {
    try {
      MessageLines.read(process.getInputStream(), this::take, printed::add);
    } catch (IOException | RuntimeException unreadable) {
      printed.add(unreadable.toString());
    } finally {
      answers.add(Optional.empty());
    }
  }

  private void take(Object message) {
    if (message instanceof Messages.Status latest) {
      status = latest.text();
    } else if (message instanceof Messages.Afterword(String line)) {
      log.debug(line);
    } else {
      answers.add(Optional.of(message));
    }
  }
}
