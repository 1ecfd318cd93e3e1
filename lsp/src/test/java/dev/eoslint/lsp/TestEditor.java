package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionContext;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CodeActionTriggerKind;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesCapabilities;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.FileChangeType;
import org.eclipse.lsp4j.FileEvent;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WorkspaceClientCapabilities;
import org.eclipse.lsp4j.WorkspaceFolder;
import org.eclipse.lsp4j.jsonrpc.Endpoint;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.launch.LSPLauncher;
import org.eclipse.lsp4j.services.LanguageServer;
import org.jspecify.annotations.Nullable;

/** An editor that talks to a real server through lsp4j's client and a pair of pipes. */
final class TestEditor implements AutoCloseable {

  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  private final RecordingClient client = new RecordingClient();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Path, TextDocumentItem> open = new HashMap<>();
  private final Pipe toServer = Pipe.open();
  private final Pipe toClient = Pipe.open();
  private final CompletableFuture<Boolean> served;
  private final LanguageServer server;
  private final Endpoint remote;

  TestEditor(Linter linter, InitializeParams params) throws IOException {
    this(new Backend(linter, ResultCache.OFF, Optional.empty(), () -> {}), params);
  }

  TestEditor(Backend backend, InitializeParams params) throws IOException {
    served =
        CompletableFuture.supplyAsync(
            () ->
                Server.serve(
                    backend,
                    "1.0",
                    Channels.newInputStream(toServer.source()),
                    Channels.newOutputStream(toClient.sink())),
            threads);
    Launcher<LanguageServer> launcher =
        LSPLauncher.createClientLauncher(
            client,
            Channels.newInputStream(toClient.source()),
            Channels.newOutputStream(toServer.sink()),
            threads,
            null);
    var _ = launcher.startListening();
    remote = launcher.getRemoteEndpoint();
    server = launcher.getRemoteProxy();
    assertThat(get(server.initialize(params)).getServerInfo().getName()).isEqualTo("eoslint");
    server.initialized(new InitializedParams());
  }

  static TestEditor on(Path... folders) throws IOException {
    return with(params(folders));
  }

  static TestEditor with(InitializeParams params) throws IOException {
    return new TestEditor(LINTER, params);
  }

  /** Describes an editor that watches files and supports nothing else. */
  static InitializeParams params(Path... folders) {
    WorkspaceClientCapabilities workspace = new WorkspaceClientCapabilities();
    workspace.setDidChangeWatchedFiles(new DidChangeWatchedFilesCapabilities(true));
    InitializeParams params = new InitializeParams();
    params.setCapabilities(new ClientCapabilities());
    params.getCapabilities().setWorkspace(workspace);
    params.setWorkspaceFolders(Stream.of(folders).map(TestEditor::folder).toList());
    return params;
  }

  static WorkspaceFolder folder(Path path) {
    return new WorkspaceFolder(uri(path), "folder");
  }

  static String uri(Path path) {
    return path.toUri().toString();
  }

  static <T> T get(CompletableFuture<T> answer) {
    return answer.orTimeout(RecordingClient.PATIENCE_SECONDS, TimeUnit.SECONDS).join();
  }

  LanguageServer server() {
    return server;
  }

  RecordingClient client() {
    return client;
  }

  /** Returns the client once the server has published the effects of all earlier messages. */
  RecordingClient settled() {
    assertThat(get(remote.request("eoslint/awaitIdle", null))).isNull();
    return client;
  }

  /**
   * Returns the client once the server has handled all earlier messages, with no wait for a run.
   */
  RecordingClient synced() {
    HoverParams nowhere =
        new HoverParams(new TextDocumentIdentifier("untitled:1"), new Position(0, 0));
    assertThat(get(server.getTextDocumentService().hover(nowhere))).isNull();
    return client;
  }

  void open(Path file) throws IOException {
    open(file, Files.readString(file));
  }

  void open(Path file, String text) {
    open(file, uri(file), text);
  }

  void open(Path file, String uri, String text) {
    open.put(file, new TextDocumentItem(uri, "any", 1, text));
    server.getTextDocumentService().didOpen(new DidOpenTextDocumentParams(item(file)));
  }

  String text(Path file) {
    return item(file).getText();
  }

  /** Replaces the first occurrence, and sends only that change. */
  void replace(Path file, String old, String replacement) {
    edit(file, new TextEdit(rangeOf(file, old), replacement));
  }

  /** Sends the whole text. */
  void setText(Path file, String text) {
    change(file, text, new TextDocumentContentChangeEvent(text));
  }

  void save(Path file) throws IOException {
    SampleProject.write(file, text(file));
    server.getTextDocumentService().didSave(new DidSaveTextDocumentParams(identifier(file)));
  }

  void close(Path file) {
    server.getTextDocumentService().didClose(new DidCloseTextDocumentParams(identifier(file)));
    open.remove(file);
  }

  void report(Path path, FileChangeType type) {
    server
        .getWorkspaceService()
        .didChangeWatchedFiles(
            new DidChangeWatchedFilesParams(List.of(new FileEvent(uri(path), type))));
  }

  Range rangeOf(Path file, String part) {
    int start = text(file).indexOf(part);
    assertThat(start).as(part).isNotNegative();
    return new Range(position(file, start), position(file, start + part.length()));
  }

  @Nullable Hover hover(Path file, String part) {
    Position position = rangeOf(file, part).getStart();
    return get(server.getTextDocumentService().hover(new HoverParams(identifier(file), position)));
  }

  List<CodeAction> actions(Path file, String part) {
    return get(request(file, rangeOf(file, part), null)).stream().map(Either::getRight).toList();
  }

  /** Asks as an editor does by itself, to show a light bulb. */
  List<Either<Command, CodeAction>> actionsAtCursor(Path file, String part) {
    CodeActionContext context = new CodeActionContext(List.of());
    context.setTriggerKind(CodeActionTriggerKind.Automatic);
    return get(
        server
            .getTextDocumentService()
            .codeAction(new CodeActionParams(identifier(file), rangeOf(file, part), context)));
  }

  CompletableFuture<List<Either<Command, CodeAction>>> requestFixAll(Path file) {
    Position start = new Position(0, 0);
    return request(file, new Range(start, start), List.of("source.fixAll"));
  }

  /** Applies the plain edits of an action, and opens the files that they need. */
  void apply(CodeAction action) throws IOException {
    for (Map.Entry<String, List<TextEdit>> each : action.getEdit().getChanges().entrySet()) {
      Path file = Path.of(URI.create(each.getKey()));
      if (!open.containsKey(file)) {
        open(file);
      }
      each.getValue().stream()
          .sorted(Comparator.comparingInt(edit -> -offset(file, edit.getRange().getStart())))
          .toList()
          .forEach(edit -> edit(file, edit));
    }
  }

  @Override
  public void close() throws IOException {
    try {
      assertThat(get(server.shutdown())).isNull();
      server.exit();
      assertThat(get(served)).as("clean exit").isTrue();
    } finally {
      toServer.sink().close();
      toClient.sink().close();
      threads.shutdown();
    }
  }

  private CompletableFuture<List<Either<Command, CodeAction>>> request(
      Path file, Range range, @Nullable List<String> only) {
    return server
        .getTextDocumentService()
        .codeAction(
            new CodeActionParams(identifier(file), range, new CodeActionContext(List.of(), only)));
  }

  private void edit(Path file, TextEdit edit) {
    Range range = edit.getRange();
    String text =
        new StringBuilder(text(file))
            .replace(
                offset(file, range.getStart()), offset(file, range.getEnd()), edit.getNewText())
            .toString();
    change(file, text, new TextDocumentContentChangeEvent(range, edit.getNewText()));
  }

  private void change(Path file, String text, TextDocumentContentChangeEvent change) {
    TextDocumentItem item = item(file);
    item.setText(text);
    item.setVersion(item.getVersion() + 1);
    server
        .getTextDocumentService()
        .didChange(
            new DidChangeTextDocumentParams(
                new VersionedTextDocumentIdentifier(item.getUri(), item.getVersion()),
                List.of(change)));
  }

  private Position position(Path file, int offset) {
    SourceText text = new SourceText("", text(file));
    return new Position(text.lineOf(offset) - 1, text.columnOf(offset) - 1);
  }

  private int offset(Path file, Position position) {
    return new SourceText("", text(file))
        .offset(position.getLine() + 1, position.getCharacter() + 1);
  }

  private TextDocumentIdentifier identifier(Path file) {
    return new TextDocumentIdentifier(open.containsKey(file) ? item(file).getUri() : uri(file));
  }

  private TextDocumentItem item(Path file) {
    return Objects.requireNonNull(open.get(file));
  }
}
