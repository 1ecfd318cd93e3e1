package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.Encoding;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.SnippetTextEdit;
import org.eclipse.lsp4j.StringValue;
import org.eclipse.lsp4j.StringValueKind;
import org.eclipse.lsp4j.TextDocumentEdit;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** Puts edits into the richest form that the editor can apply. */
record WorkspaceEdits(Documents documents, ClientFeatures features) {

  /** Returns empty if the text around an edit has changed since the analysis. */
  Optional<WorkspaceEdit> of(List<dev.eoslint.analyzer.fix.TextEdit> edits, Analysis analysis) {
    Places places = new Places(analysis.revisions(), documents);
    Map<Path, List<TextEdit>> byFile = new TreeMap<>();
    for (var edit : edits) {
      Path file = analysis.pathOf(edit.site());
      Range range = Positions.range(edit.site());
      if (!places.canEdit(file, range)) {
        return Optional.empty();
      }
      byFile
          .computeIfAbsent(file, first -> new ArrayList<>())
          .add(new TextEdit(places.follow(file, range), edit.replacement()));
    }
    return Optional.of(of(byFile));
  }

  /** Returns why saving the files of these edits would change other bytes too, if it would. */
  Optional<String> refusal(List<dev.eoslint.analyzer.fix.TextEdit> edits, Analysis analysis) {
    return edits.stream()
        .map(edit -> analysis.pathOf(edit.site()))
        .distinct()
        .flatMap(file -> analysis.sourceAt(file).stream())
        .flatMap(file -> refusal(file, analysis.result().sources()).stream())
        .findFirst();
  }

  /** An editor has read an open file in an encoding of its own, and shows U+FFFD if that failed. */
  private Optional<String> refusal(SourceFile file, SourceTree sources) {
    Optional<Document> open = documents.at(file.location());
    if (open.filter(document -> !document.buffer().content().contains("\uFFFD")).isPresent()
        || !Disk.exists(file.location())) {
      return Optional.empty();
    }
    try {
      FileBytes bytes = FileBytes.of(Disk.readAllBytes(file.location()));
      Encoding encoding =
          open.isPresent()
              ? Encoding.of(bytes, FileKind.OTHER_TEXT)
              : sources.encodingOf(file, bytes);
      encoding.requireRoundTrip(bytes);
      return Optional.empty();
    } catch (IOException lossy) {
      return Optional.of("Cannot fix %s: %s.".formatted(file.name(), AtomicFiles.reason(lossy)));
    }
  }

  private WorkspaceEdit of(Map<Path, List<TextEdit>> byFile) {
    if (!features.versionedEdits()) {
      Map<String, List<TextEdit>> byUri = new TreeMap<>();
      byFile.forEach((file, edits) -> byUri.put(documents.uriOf(file), edits));
      return new WorkspaceEdit(byUri);
    }
    WorkspaceEdit edit = new WorkspaceEdit(new ArrayList<>());
    byFile.forEach((file, edits) ->
        add(edit, file, edits.stream().map(Either::<TextEdit, SnippetTextEdit>forLeft).toList()));
    return edit;
  }

  /**
   * Returns an insertion that leaves {@code placeholder} selected, if the editor can do that. No
   * part may hold a character that is special in snippets.
   */
  WorkspaceEdit inserting(Path file, Range place, String before, String placeholder, String after) {
    if (!features.snippetEdits()) {
      return of(Map.of(file, List.of(new TextEdit(place, before + placeholder + after))));
    }
    StringValue snippet =
        new StringValue(StringValueKind.SNIPPET, before + "${0:" + placeholder + "}" + after);
    WorkspaceEdit edit = new WorkspaceEdit(new ArrayList<>());
    add(edit, file, List.of(Either.forRight(new SnippetTextEdit(place, snippet))));
    return edit;
  }

  private void add(WorkspaceEdit to, Path file, List<Either<TextEdit, SnippetTextEdit>> edits) {
    VersionedTextDocumentIdentifier document =
        new VersionedTextDocumentIdentifier(
            documents.uriOf(file), documents.at(file).map(Document::version).orElse(null));
    to.getDocumentChanges().add(Either.forLeft(new TextDocumentEdit(document, edits)));
  }
}
