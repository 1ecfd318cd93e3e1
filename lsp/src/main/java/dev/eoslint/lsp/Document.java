package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentItem;

/** A file that is open in the editor. */
final class Document {

  private final String uri;
  private final Optional<Revision> fromDisk;
  private int version;
  private SourceText buffer;
  private EditLog edits = new EditLog();
  private Revision current;

  /** Belongs to the analysis thread. */
  private Revision lastAnalyzed;

  Document(Path path, TextDocumentItem opened) {
    this.uri = opened.getUri();
    this.version = opened.getVersion();
    this.buffer = new SourceText(FileNames.toString(path), opened.getText());
    this.current = new Revision(this, buffer, edits);
    this.lastAnalyzed = current;
    this.fromDisk = Optional.of(current).filter(first -> first.isSavedAt(path));
  }

  /** Returns the URI as the editor spells it. */
  String uri() {
    return uri;
  }

  int version() {
    return version;
  }

  /** Returns the text exactly as the editor has it. */
  SourceText buffer() {
    return buffer;
  }

  Revision current() {
    return current;
  }

  /**
   * Returns the first revision if the disk had the same text, which earlier runs have then seen.
   */
  Optional<Revision> fromDisk() {
    return fromDisk;
  }

  void change(int newVersion, List<TextDocumentContentChangeEvent> changes) {
    for (TextDocumentContentChangeEvent change : changes) {
      Range range = change.getRange();
      int start = range == null ? 0 : Positions.offset(buffer, range.getStart());
      int end =
          range == null ? buffer.content().length() : Positions.offset(buffer, range.getEnd());
      replace(Math.min(start, end), Math.max(start, end), change.getText());
    }
    version = newVersion;
    current = new Revision(this, buffer, edits);
  }

  /**
   * Returns what to analyze in place of {@code latest}: the last revision that parsed, while the
   * user is in the middle of a statement. Call it on the analysis thread only.
   *
   * @param exact whether not to make do with the last revision where it means the same
   */
  Revision toAnalyze(Revision latest, boolean exact) {
    if (lastAnalyzed.syntaxError().isPresent()
        || (latest.syntaxError().isEmpty() && (exact || !lastAnalyzed.meansTheSameAs(latest)))) {
      lastAnalyzed = latest;
    }
    return lastAnalyzed;
  }

  /** Logs only the part that differs, since some editors send the whole text for each key. */
  private void replace(int start, int end, String replacement) {
    String old = buffer.content();
    edits = edits.append(TextChange.between(old.substring(start, end), replacement).movedBy(start));
    buffer =
        new SourceText(buffer.path(), old.substring(0, start) + replacement + old.substring(end));
  }
}
