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
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesCapabilities;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.MessageActionItem;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.RegistrationParams;
import org.eclipse.lsp4j.ShowMessageRequestParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WindowClientCapabilities;
import org.eclipse.lsp4j.WorkDoneProgressCreateParams;
import org.eclipse.lsp4j.WorkDoneProgressEnd;
import org.eclipse.lsp4j.WorkspaceClientCapabilities;
import org.eclipse.lsp4j.WorkspaceFolder;
import org.eclipse.lsp4j.jsonrpc.Endpoint;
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
  private final Endpoint remote;
  private final CompletableFuture<Boolean> progressBegun = new CompletableFuture<>();
  private final CompletableFuture<Boolean> progressEnded = new CompletableFuture<>();
  private int version;

  EditorClient(Path eoslint, Path root, Path cache) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(eoslint.toString(), "lsp")
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("EOSLINT_CACHE", cache.toString());
    process = builder.start();
    Launcher<LanguageServer> launcher =
        LSPLauncher.createClientLauncher(
            new Callbacks(), process.getInputStream(), process.getOutputStream());
    var unusedListening = launcher.startListening();
    remote = launcher.getRemoteEndpoint();
    server = launcher.getRemoteProxy();

    WorkspaceClientCapabilities workspace = new WorkspaceClientCapabilities();
    workspace.setDidChangeWatchedFiles(new DidChangeWatchedFilesCapabilities(true));
    InitializeParams parameters = new InitializeParams();
    parameters.setCapabilities(new ClientCapabilities(workspace, null, null));
    WindowClientCapabilities window = new WindowClientCapabilities();
    window.setWorkDoneProgress(true);
    parameters.getCapabilities().setWindow(window);
    parameters.setWorkspaceFolders(List.of(new WorkspaceFolder(uri(root), "tree")));
    server.initialize(parameters).join();
    server.initialized(new InitializedParams());
  }

  void open(Path file, String text) {
    server
        .getTextDocumentService()
        .didOpen(
            new DidOpenTextDocumentParams(new TextDocumentItem(uri(file), "", ++version, text)));
  }

  void edit(Path file, String text) {
    server
        .getTextDocumentService()
        .didChange(
            new DidChangeTextDocumentParams(
                new VersionedTextDocumentIdentifier(uri(file), ++version),
                List.of(new TextDocumentContentChangeEvent(text))));
  }

  /** Waits for the fixes that an editor asks for before it writes a file. */
  void fixOnSave(Path file) {
    Position start = new Position(0, 0);
    await(
        server
            .getTextDocumentService()
            .codeAction(
                new CodeActionParams(
                    new TextDocumentIdentifier(uri(file)),
                    new Range(start, start),
                    new CodeActionContext(List.of(), List.of("source.fixAll")))));
  }

  void awaitIdle() {
    await(idle());
  }

  /** Returns whether the first run is still under way, once it shows its progress or is over. */
  boolean isInFirstRun() {
    await(CompletableFuture.anyOf(progressBegun, idle()));
    return progressBegun.isDone() && !progressEnded.isDone();
  }

  void awaitEndOfFirstRun() {
    await(progressEnded);
  }

  double cpuSeconds() {
    return process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  /** The shutdown waits for the result cache. */
  @Override
  public void close() {
    try {
      await(server.shutdown());
    } finally {
      // Process.destroy would close the stream that the client is reading.
      process.toHandle().destroy();
      await(process.onExit());
    }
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
  void awaitAnswer() throws InterruptedException {
    awaitDiagnostics(next -> Integer.valueOf(version).equals(next.getVersion()));
  }

  void awaitAnyDiagnostics() throws InterruptedException {
    awaitDiagnostics(next -> true);
  }

  private void awaitDiagnostics(Predicate<PublishDiagnosticsParams> wanted)
      throws InterruptedException {
    PublishDiagnosticsParams next;
    do {
      next = published.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      if (next == null) {
        throw new IllegalStateException("The server did not answer.");
      }
    } while (!wanted.test(next));
  }

  private CompletableFuture<?> idle() {
    return remote.request("eoslint/awaitIdle", null);
  }

  private static void await(CompletableFuture<?> answer) {
    answer.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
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
    public CompletableFuture<Void> createProgress(WorkDoneProgressCreateParams token) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void notifyProgress(ProgressParams progress) {
      (progress.getValue().getLeft() instanceof WorkDoneProgressEnd ? progressEnded : progressBegun)
          .complete(true);
    }

    @Override
    public void telemetryEvent(Object event) {}

    @Override
    public void showMessage(MessageParams message) {}

    @Override
    public void logMessage(MessageParams message) {}
  }
}
