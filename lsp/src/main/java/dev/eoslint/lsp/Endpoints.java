package dev.eoslint.lsp;

import com.google.gson.JsonPrimitive;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionOptions;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.DidChangeWorkspaceFoldersParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.ExecuteCommandOptions;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.PositionEncodingKind;
import org.eclipse.lsp4j.SaveOptions;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.SetTraceParams;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.WorkspaceFoldersOptions;
import org.eclipse.lsp4j.WorkspaceServerCapabilities;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;
import org.eclipse.lsp4j.services.LanguageClient;
import org.jspecify.annotations.Nullable;

/**
 * The messages that the server understands, and the protocol's life cycle. The thread that reads
 * the messages calls it.
 *
 * <p>It does not implement lsp4j's {@code LanguageServer}, whose default methods would answer the
 * other requests with an internal error instead of "method not found".
 */
final class Endpoints implements AutoCloseable {

  private final Backend backend;
  private final String version;
  private final CompletableFuture<LanguageClient> client = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile @Nullable Editor editor;
  private volatile boolean shutDown;

  Endpoints(Backend backend, String version) {
    this.backend = backend;
    this.version = version;
  }

  void connect(LanguageClient remote) {
    client.complete(remote);
  }

  /** Waits for {@link #exit}, and returns whether {@link #shutdown} came first. */
  boolean awaitExit() {
    return ended.join();
  }

  @JsonRequest
  CompletableFuture<InitializeResult> initialize(InitializeParams params) {
    if (editor != null) {
      return refuse(ResponseErrorCode.InvalidRequest, "The server is already initialized.");
    }
    editor = new Editor(backend, client.join(), params);
    return CompletableFuture.completedFuture(
        new InitializeResult(capabilities(), new ServerInfo("eoslint", version)));
  }

  @JsonNotification
  void initialized(InitializedParams unused) {
    tell(Editor::start);
  }

  @JsonRequest
  CompletableFuture<@Nullable Object> shutdown() {
    CompletableFuture<@Nullable Object> answer = ask(Editor::shutDown);
    shutDown = editor != null;
    return answer;
  }

  @JsonNotification
  void exit() {
    Editor connected = editor;
    if (connected == null) {
      ended.complete(false);
    } else {
      // After the answers that are on their way.
      connected.run(() -> ended.complete(shutDown));
    }
  }

  @JsonNotification("textDocument/didOpen")
  void didOpen(DidOpenTextDocumentParams params) {
    tell(each -> each.open(params.getTextDocument()));
  }

  @JsonNotification("textDocument/didChange")
  void didChange(DidChangeTextDocumentParams params) {
    tell(each -> each.change(params));
  }

  @JsonNotification("textDocument/didSave")
  void didSave(DidSaveTextDocumentParams params) {
    tell(each -> each.save(params.getTextDocument().getUri()));
  }

  @JsonNotification("textDocument/didClose")
  void didClose(DidCloseTextDocumentParams params) {
    tell(each -> each.close(params.getTextDocument().getUri()));
  }

  @JsonNotification("workspace/didChangeWatchedFiles")
  void didChangeWatchedFiles(DidChangeWatchedFilesParams params) {
    tell(each -> each.changeFiles(params.getChanges()));
  }

  @JsonNotification("workspace/didChangeWorkspaceFolders")
  void didChangeWorkspaceFolders(DidChangeWorkspaceFoldersParams params) {
    tell(each -> each.changeFolders(params.getEvent()));
  }

  /** Editors send it unasked. All settings are in the project's settings file. */
  @JsonNotification("workspace/didChangeConfiguration")
  void didChangeConfiguration(DidChangeConfigurationParams unused) {}

  /** lsp4j would log it as unsupported, which VS Code shows as an error. */
  @JsonNotification("$/setTrace")
  void setTrace(SetTraceParams unused) {}

  @JsonRequest("textDocument/hover")
  CompletableFuture<@Nullable Hover> hover(HoverParams params) {
    return ask((each, answer) -> answer.complete(each.hover(params).orElse(null)));
  }

  @JsonRequest("textDocument/codeAction")
  CompletableFuture<List<CodeAction>> codeAction(CodeActionParams params) {
    return ask((each, answer) -> each.codeActions(params, answer));
  }

  @JsonRequest("workspace/executeCommand")
  CompletableFuture<@Nullable Object> executeCommand(ExecuteCommandParams params) {
    Optional<Path> file =
        Optional.ofNullable(params.getArguments())
            .filter(all -> params.getCommand().equals(CodeActions.ADD_INBOX) && all.size() == 1)
            .flatMap(all ->
                all.getFirst() instanceof JsonPrimitive uri
                    ? FileUris.toPath(uri.getAsString())
                    : Optional.empty());
    return file.isEmpty()
        ? refuse(
            ResponseErrorCode.InvalidParams,
            "The only command is %s, with the URI of a file.".formatted(CodeActions.ADD_INBOX))
        : ask((each, answer) -> each.addInbox(file.get(), answer));
  }

  /** Answers once all earlier changes are analyzed in full and published. */
  @JsonRequest("eoslint/awaitIdle")
  CompletableFuture<@Nullable Object> awaitIdle() {
    return ask(Editor::awaitIdle);
  }

  @Override
  public void close() {
    Editor connected = editor;
    if (connected != null) {
      connected.close();
    }
  }

  private void tell(Consumer<Editor> notification) {
    Editor connected = editor;
    if (connected != null && !shutDown) {
      connected.run(() -> notification.accept(connected));
    }
  }

  private <T extends @Nullable Object> CompletableFuture<T> ask(
      BiConsumer<Editor, CompletableFuture<T>> request) {
    Editor connected = editor;
    if (connected == null) {
      return refuse(ResponseErrorCode.ServerNotInitialized, "The server is not initialized.");
    }
    if (shutDown) {
      return refuse(ResponseErrorCode.InvalidRequest, "The server is shut down.");
    }
    CompletableFuture<T> answer = new CompletableFuture<>();
    connected.run(() -> Editor.answering(answer, () -> request.accept(connected, answer)));
    return answer;
  }

  private static <T extends @Nullable Object> CompletableFuture<T> refuse(
      ResponseErrorCode code, String message) {
    return CompletableFuture.failedFuture(
        new ResponseErrorException(new ResponseError(code, message, null)));
  }

  private static ServerCapabilities capabilities() {
    TextDocumentSyncOptions sync = new TextDocumentSyncOptions();
    sync.setOpenClose(true);
    sync.setChange(TextDocumentSyncKind.Incremental);
    sync.setSave(new SaveOptions(false));
    WorkspaceFoldersOptions folders = new WorkspaceFoldersOptions();
    folders.setSupported(true);
    folders.setChangeNotifications(true);

    ServerCapabilities capabilities = new ServerCapabilities();
    capabilities.setPositionEncoding(PositionEncodingKind.UTF16);
    capabilities.setTextDocumentSync(sync);
    capabilities.setWorkspace(new WorkspaceServerCapabilities(folders));
    capabilities.setHoverProvider(true);
    capabilities.setCodeActionProvider(
        new CodeActionOptions(List.of(CodeActionKind.QuickFix, CodeActions.FIX_ALL)));
    capabilities.setExecuteCommandProvider(
        new ExecuteCommandOptions(List.of(CodeActions.ADD_INBOX)));
    return capabilities;
  }
}
