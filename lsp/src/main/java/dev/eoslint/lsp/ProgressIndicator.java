package dev.eoslint.lsp;

import java.time.Duration;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.WorkDoneProgressBegin;
import org.eclipse.lsp4j.WorkDoneProgressCreateParams;
import org.eclipse.lsp4j.WorkDoneProgressEnd;
import org.eclipse.lsp4j.WorkDoneProgressNotification;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.services.LanguageClient;

/** Shows that a long run is under way, so that no findings yet does not look like no findings. */
final class ProgressIndicator {

  private static final Duration DELAY = Duration.ofSeconds(1);

  private final LanguageClient client;
  private final TaskThread loop;
  private final boolean supported;
  private long runs;

  ProgressIndicator(LanguageClient client, TaskThread loop, boolean supported) {
    this.client = client;
    this.loop = loop;
    this.supported = supported;
  }

  /** Returns what to call on the main loop when the run ends. */
  Runnable start() {
    if (!supported) {
      return () -> {};
    }
    Run run = new Run(Either.forLeft("eoslint-" + ++runs));
    TaskThread.Timer timer = loop.runAfter(DELAY, run::create);
    return () -> {
      timer.cancel();
      run.end();
    };
  }

  private final class Run {

    private final Either<String, Integer> token;
    private boolean begun;
    private boolean ended;

    Run(Either<String, Integer> token) {
      this.token = token;
    }

    void create() {
      var _ =
          client
              .createProgress(new WorkDoneProgressCreateParams(token))
              .thenRunAsync(this::begin, loop::run);
    }

    /** The editor keeps a token until it has seen its end, even if the run is already over. */
    void begin() {
      WorkDoneProgressBegin begin = new WorkDoneProgressBegin();
      begin.setTitle("eoslint");
      begin.setMessage("Analyzing");
      send(begin);
      begun = true;
      if (ended) {
        end();
      }
    }

    void end() {
      ended = true;
      if (begun) {
        send(new WorkDoneProgressEnd());
      }
    }

    private void send(WorkDoneProgressNotification value) {
      client.notifyProgress(new ProgressParams(token, Either.forLeft(value)));
    }
  }
}
