package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.RuleCatalogue;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesRegistrationOptions;
import org.eclipse.lsp4j.FileEvent;
import org.eclipse.lsp4j.FileSystemWatcher;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.Registration;
import org.eclipse.lsp4j.RegistrationParams;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.WorkspaceFolder;
import org.eclipse.lsp4j.WorkspaceFoldersChangeEvent;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.services.LanguageClient;
import org.jspecify.annotations.Nullable;

/**
 * The conversation with an initialized editor. Call its methods on the main loop, with {@link
 * #run}.
 */
final class Editor implements AutoCloseable {

  private final LanguageClient client;
  private final ClientFeatures features;
  private final List<Path> initialFolders;
  private final TaskThread loop;
  private final Documents documents = new Documents();
  private final Workspace workspace;
  private final Hovers hovers;
  private final RuleCatalogue catalogue;

  Editor(Backend backend, LanguageClient client, InitializeParams params) {
    Faults faults = new Faults(client);
    this.client = client;
    this.features = ClientFeatures.of(params.getCapabilities());
    this.initialFolders = foldersOf(params);
    this.loop = new TaskThread("eoslint-main-loop", faults);
    ProgressIndicator progress = new ProgressIndicator(client, loop, features.showsProgress());
    this.workspace =
        new Workspace(
            backend, loop, documents, progress, new Publisher(client, documents)::publish, faults);
    this.catalogue = backend.linter().catalogue();
    this.hovers = new Hovers(catalogue, documents, features.hoverKind());
  }

  /** Makes sure that a request gets an answer, and skips one that the editor has cancelled. */
  static void answering(CompletableFuture<?> answer, Runnable work) {
    try {
      if (!answer.isCancelled()) {
        work.run();
      }
    } catch (RuntimeException | StackOverflowError fault) {
      answer.completeExceptionally(fault);
    }
  }

  /** Queues a task for the main loop. Any thread may call it. */
  void run(Runnable task) {
    loop.run(task);
  }

  void start() {
    workspace.changeFolders(initialFolders, List.of());
    workspace.startPolling();
    if (features.watchesFiles()) {
      // All paths, since a folder that is moved or deleted is reported without its files.
      List<FileSystemWatcher> watchers = List.of(new FileSystemWatcher(Either.forLeft("**/*")));
      Registration registration =
          new Registration(
              "eoslint-files",
              "workspace/didChangeWatchedFiles",
              new DidChangeWatchedFilesRegistrationOptions(watchers));
      // If the editor refuses, polling goes on.
      var _ =
          client
              .registerCapability(new RegistrationParams(List.of(registration)))
              .thenRun(() -> run(workspace::relyOnWatchers));
    }
  }

  void open(TextDocumentItem item) {
    documents.open(item).ifPresent(workspace::opened);
  }

  void change(DidChangeTextDocumentParams params) {
    Optional<Path> file = FileUris.toPath(params.getTextDocument().getUri());
    Optional<Document> document = file.flatMap(documents::at);
    if (document.isPresent()) {
      Revision before = document.get().current();
      document.get().change(params.getTextDocument().getVersion(), params.getContentChanges());
      if (before.meansTheSameAs(document.get().current())) {
        workspace.moved();
      } else {
        workspace.edited(file.get());
      }
    }
  }

  void save(String uri) {
    workspace.changedOnDisk(paths(Stream.of(uri)));
  }

  void close(String uri) {
    FileUris.toPath(uri)
        .ifPresent(file ->
            documents.close(file).ifPresent(last -> workspace.closed(file, last.current())));
  }

  void changeFiles(List<FileEvent> events) {
    workspace.changedOnDisk(paths(events.stream().map(FileEvent::getUri)));
  }

  void changeFolders(WorkspaceFoldersChangeEvent event) {
    workspace.changeFolders(paths(event.getAdded()), paths(event.getRemoved()));
  }

  Optional<Hover> hover(HoverParams params) {
    return FileUris.toPath(params.getTextDocument().getUri())
        .flatMap(file -> hovers.at(file, params.getPosition(), workspace.latest()));
  }

  /** Edits need a result for the current text, so the answer waits for the main checks. */
  void codeActions(CodeActionParams params, CompletableFuture<List<CodeAction>> answer) {
    Optional<CodeActions> request =
        FileUris.toPath(params.getTextDocument().getUri())
            .map(file -> new CodeActions(file, params, catalogue, documents, features))
            .filter(actions -> actions.mayExist(workspace.latest()));
    if (request.isEmpty()) {
      answer.complete(List.of());
    } else {
      workspace.whenChecked(() -> answering(answer, () -> answer(request.get(), answer)));
    }
  }

  /** Writes the inbox classes of a file's module, and shows the statements for their table. */
  void addInbox(Path file, CompletableFuture<@Nullable Object> answer) {
    CompletableFuture<InboxAddition> adding = workspace.addInbox(file);
    Runnable finish =
        () -> {
          workspace.changedOnDisk(adding.join().written());
          client.showMessage(adding.join().message());
          answer.complete(null);
        };
    var _ = adding.whenComplete((_, _) -> run(() -> answering(answer, finish)));
  }

  void awaitIdle(CompletableFuture<@Nullable Object> answer) {
    workspace.whenIdle(() -> answer.complete(null));
  }

  /** Holds the main loop until the last result is stored, so that an early exit waits too. */
  void shutDown(CompletableFuture<@Nullable Object> answer) {
    workspace.close();
    answer.complete(null);
  }

  /** Any thread may call it. */
  @Override
  public void close() {
    loop.run(() -> {
      workspace.close();
      loop.close();
    });
  }

  private void answer(CodeActions request, CompletableFuture<List<CodeAction>> answer) {
    Optional<Findings> findings = workspace.latest().of(request.file());
    CodeActions.Offer offer = findings.map(request::offer).orElse(CodeActions.Offer.NONE);
    if (offer.missing().isEmpty()) {
      answer.complete(offer.actions());
      return;
    }
    CompletableFuture<Optional<Recheck>> recheck = workspace.recheck(offer.missing().get());
    Runnable finish =
        () ->
            answer.complete(
                recheck.join().map(done -> request.after(done, findings.get())).orElse(List.of()));
    var _ = recheck.whenComplete((done, fault) -> run(() -> answering(answer, finish)));
  }

  // Editors that know no workspace folders send only the root.
  @SuppressWarnings("deprecation")
  private static List<Path> foldersOf(InitializeParams params) {
    List<WorkspaceFolder> folders = params.getWorkspaceFolders();
    return folders == null || folders.isEmpty()
        ? paths(Stream.ofNullable(params.getRootUri()))
        : paths(folders);
  }

  private static List<Path> paths(List<WorkspaceFolder> folders) {
    return paths(folders.stream().map(WorkspaceFolder::getUri));
  }

  private static List<Path> paths(Stream<String> uris) {
    return uris.flatMap(uri -> FileUris.toPath(uri).stream()).toList();
  }
}
