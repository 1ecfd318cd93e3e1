package dev.eoslint.lsp;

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

  private WorkspaceEdit of(Map<Path, List<TextEdit>> byFile) {
    if (!features.versionedEdits()) {
      Map<String, List<TextEdit>> byUri = new TreeMap<>();
      byFile.forEach((file, edits) -> byUri.put(documents.uriOf(file), edits));
      return new WorkspaceEdit(byUri);
    }
    WorkspaceEdit edit = new WorkspaceEdit(new ArrayList<>());
    byFile.forEach(
        (file, edits) ->
            add(
                edit,
                file,
                edits.stream().map(Either::<TextEdit, SnippetTextEdit>forLeft).toList()));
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
