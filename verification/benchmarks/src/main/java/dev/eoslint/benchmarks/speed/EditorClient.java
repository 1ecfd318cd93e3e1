package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesCapabilities;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.MessageActionItem;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.RegistrationParams;
import org.eclipse.lsp4j.ShowMessageRequestParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WorkspaceClientCapabilities;
import org.eclipse.lsp4j.WorkspaceFolder;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.launch.LSPLauncher;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;

/** Drives {@code eoslint lsp} as an editor with a file watcher does. */
final class EditorClient implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Pattern TOTAL_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  private final Process process;
  private final LanguageServer server;
  private final BlockingQueue<PublishDiagnosticsParams> published = new LinkedBlockingQueue<>();
  private int version;

  EditorClient(Path eoslint, Path root) throws IOException {
    process =
        new ProcessBuilder(eoslint.toString(), "lsp")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    Launcher<LanguageServer> launcher =
        LSPLauncher.createClientLauncher(
            new Callbacks(), process.getInputStream(), process.getOutputStream());
    var unusedListening = launcher.startListening();
    server = launcher.getRemoteProxy();

    WorkspaceClientCapabilities workspace = new WorkspaceClientCapabilities();
    workspace.setDidChangeWatchedFiles(new DidChangeWatchedFilesCapabilities(true));
    InitializeParams parameters = new InitializeParams();
    parameters.setCapabilities(new ClientCapabilities(workspace, null, null));
    parameters.setWorkspaceFolders(List.of(new WorkspaceFolder(uri(root), "tree")));
    server.initialize(parameters).join();
    server.initialized(new InitializedParams());
  }

  /** Opens a file and waits for its diagnostics. */
  void open(Path file, String text) throws InterruptedException {
    server
        .getTextDocumentService()
        .didOpen(
            new DidOpenTextDocumentParams(new TextDocumentItem(uri(file), "", ++version, text)));
    awaitDiagnostics();
  }

  /** Replaces the text of an open file, and returns the seconds until its diagnostics came. */
  double edit(Path file, String text) throws InterruptedException {
    long start = System.nanoTime();
    server
        .getTextDocumentService()
        .didChange(
            new DidChangeTextDocumentParams(
                new VersionedTextDocumentIdentifier(uri(file), ++version),
                List.of(new TextDocumentContentChangeEvent(text))));
    awaitDiagnostics();
    return (System.nanoTime() - start) / 1e9;
  }

  void close(Path file) {
    server
        .getTextDocumentService()
        .didClose(new DidCloseTextDocumentParams(new TextDocumentIdentifier(uri(file))));
  }

  @Override
  public void close() {
    process.destroy();
  }

  /** Returns the server's live heap in MiB; the histogram collects the garbage first. */
  double liveHeap() throws IOException, InterruptedException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    List<String> command =
        List.of(jcmd.toString(), Long.toString(process.pid()), "GC.class_histogram");
    ChildProcess.Outcome outcome = ChildProcess.run(command, Path.of(""), PATIENCE);
    Matcher total = TOTAL_BYTES.matcher(outcome.output());
    if (!total.find()) {
      throw new IOException("jcmd gave no histogram: " + outcome.errors());
    }
    return Double.parseDouble(total.group(1)) / (1 << 20);
  }

  /** Versions count across all files, so one identifies its answer. */
  private void awaitDiagnostics() throws InterruptedException {
    PublishDiagnosticsParams next;
    do {
      next = published.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      if (next == null) {
        throw new IllegalStateException("The server did not answer.");
      }
    } while (!Integer.valueOf(version).equals(next.getVersion()));
  }

  private static String uri(Path file) {
    return file.toUri().toString();
  }

  private final class Callbacks implements LanguageClient {

    @Override
    public void publishDiagnostics(PublishDiagnosticsParams diagnostics) {
      published.add(diagnostics);
    }

    @Override
    public CompletableFuture<Void> registerCapability(RegistrationParams registration) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<MessageActionItem> showMessageRequest(
        ShowMessageRequestParams request) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void telemetryEvent(Object event) {}

    @Override
    public void showMessage(MessageParams message) {}

    @Override
    public void logMessage(MessageParams message) {}
  }
}
