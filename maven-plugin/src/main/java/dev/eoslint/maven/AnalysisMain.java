package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Order;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The JVM that analyzes for the goals. It ends with its standard input, also in the middle of an
 * analysis. The system closes that pipe however Maven ends, even by {@code kill -9}.
 */
public final class AnalysisMain {

  private AnalysisMain() {}

  /**
   * Answers the {@link Messages} on standard input.
   *
   * @param arguments the argument file that has started this JVM, which it deletes
   */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Files.deleteIfExists(Path.of(arguments[0]));
    BlockingQueue<Object> requests = new LinkedBlockingQueue<>();
    CompletionService<Void> threads =
        new ExecutorCompletionService<>(work -> Daemons.of(work).start());
    var unusedReader =
        threads.submit(
            () -> {
              MessageLines.read(System.in, requests::add, text -> {});
              return null;
            });
    var unusedWorker =
        threads.submit(
            () -> {
              OutputStream out = new FileOutputStream(FileDescriptor.out);
              OrderedAnalysis analysis = OrderedAnalysis.run((Order) requests.take());
              while (true) {
                MessageLines.write(analysis.answer(requests.take()), out);
              }
            });
    // The first thread to end, with the input or by a fault, ends the JVM.
    threads.take().get();
  }
}
