package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Order;
import dev.eoslint.reports.RunProgress;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The JVM that analyzes for the goals. It ends with its standard input, also in the middle of an
 * analysis. The system closes that pipe however Maven ends, even by {@code kill -9}.
 */
public final class AnalysisMain {

  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(2);

  private AnalysisMain() {}

  /**
   * Answers the {@link Messages} on standard input.
   *
   * @param arguments the argument file that has started this JVM, which it deletes
   */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    // Maven is still resolving the class path. What fails here fails again, and is told, in the
    // run.
    Daemons.of(new FutureTask<>(Analyzer::prepare, null)).start();
    Files.deleteIfExists(Path.of(arguments[0]));
    BlockingQueue<Object> requests = new LinkedBlockingQueue<>();
    CompletionService<Void> threads =
        new ExecutorCompletionService<>(work -> Daemons.of(work).start());
    var unusedReader =
        threads.submit(() -> {
          MessageLines.read(System.in, requests::add, text -> {});
          return null;
        });
    var unusedWorker =
        threads.submit(() -> {
          OutputStream out = new FileOutputStream(FileDescriptor.out);
          Order order = (Order) requests.take();
          RunProgress progress = new RunProgress(System::nanoTime);
          Daemons.of(() -> tellStatus(progress, out)).start();
          OrderedAnalysis analysis =
              OrderedAnalysis.run(order, progress, line -> tellAfterword(line, out));
          while (true) {
            send(analysis.answer(requests.take()), out);
          }
        });
    // The first thread to end, with the input or by a fault, ends the JVM.
    threads.take().get();
  }

  /** Sends the status whenever it has changed, until the JVM ends. */
  private static void tellStatus(RunProgress progress, OutputStream out) {
    try {
      for (String told = ""; ; ) {
        Thread.sleep(STATUS_INTERVAL.toMillis());
        String status = progress.status();
        if (!status.equals(told)) {
          send(new Messages.Status(status), out);
          told = status;
        }
      }
    } catch (IOException | InterruptedException ended) {
      // Nobody waits for the analysis any more.
    }
  }

  private static void tellAfterword(String line, OutputStream out) {
    try {
      send(new Messages.Afterword(line), out);
    } catch (IOException ended) {
      // Nobody waits for the analysis any more.
    }
  }

  /** Writes a message. Synchronized, so that the lines of two messages do not mix. */
  private static synchronized void send(Record message, OutputStream out) throws IOException {
    MessageLines.write(message, out);
  }
}
