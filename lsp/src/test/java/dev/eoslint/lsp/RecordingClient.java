package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.fail;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.MessageActionItem;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Registration;
import org.eclipse.lsp4j.RegistrationParams;
import org.eclipse.lsp4j.ShowMessageRequestParams;
import org.eclipse.lsp4j.WorkDoneProgressCreateParams;
import org.eclipse.lsp4j.WorkDoneProgressKind;
import org.eclipse.lsp4j.services.LanguageClient;

/** Keeps all that the server sends unasked. */
final class RecordingClient implements LanguageClient {

  static final long PATIENCE_SECONDS = 120;

  private final List<PublishDiagnosticsParams> published = new ArrayList<>();
  private final List<String> shown = new ArrayList<>();
  private final List<String> logged = new ArrayList<>();
  private final List<WorkDoneProgressKind> progress = new ArrayList<>();
  private final List<Registration> registrations = new ArrayList<>();

  synchronized List<PublishDiagnosticsParams> publishedFor(Path file) {
    return published.stream()
        .filter(each -> Path.of(URI.create(each.getUri())).equals(file))
        .toList();
  }

  synchronized List<PublishDiagnosticsParams> published() {
    return List.copyOf(published);
  }

  List<Diagnostic> diagnostics(Path file) {
    List<PublishDiagnosticsParams> all = publishedFor(file);
    return all.isEmpty() ? List.of() : all.get(all.size() - 1).getDiagnostics();
  }

  List<String> codes(Path file) {
    return diagnostics(file).stream().map(each -> each.getCode().getLeft()).toList();
  }

  synchronized List<String> shown() {
    return List.copyOf(shown);
  }

  synchronized List<String> logged() {
    return List.copyOf(logged);
  }

  synchronized List<WorkDoneProgressKind> progress() {
    return List.copyOf(progress);
  }

  synchronized List<Registration> registrations() {
    return List.copyOf(registrations);
  }

  synchronized void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!condition.getAsBoolean()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        fail("The server sent only %s and logged %s", published, logged);
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }

  @Override
  public synchronized void publishDiagnostics(PublishDiagnosticsParams diagnostics) {
    published.add(diagnostics);
    notifyAll();
  }

  @Override
  public synchronized CompletableFuture<Void> registerCapability(RegistrationParams params) {
    registrations.addAll(params.getRegistrations());
    return CompletableFuture.allOf();
  }

  @Override
  public CompletableFuture<Void> createProgress(WorkDoneProgressCreateParams params) {
    return CompletableFuture.allOf();
  }

  @Override
  public synchronized void notifyProgress(ProgressParams params) {
    progress.add(params.getValue().getLeft().getKind());
    notifyAll();
  }

  @Override
  public synchronized void showMessage(MessageParams message) {
    shown.add(message.getMessage());
  }

  @Override
  public synchronized void logMessage(MessageParams message) {
    logged.add(message.getMessage());
  }

  @Override
  public void telemetryEvent(Object event) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<MessageActionItem> showMessageRequest(ShowMessageRequestParams request) {
    throw new UnsupportedOperationException();
  }
}
