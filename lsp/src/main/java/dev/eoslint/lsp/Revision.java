package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.eclipse.lsp4j.Range;

/**
 * The text of a document at one time. Any thread may read it, but only the main loop may follow it.
 */
final class Revision {

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final Document document;
  private final EditLog edits;
  private final SourceText text;
  private final int markLength;
  private final Deferred<Optional<Notice>> syntaxError;
  private final Deferred<Substance> substance;

  Revision(Document document, SourceText buffer, EditLog edits) {
    this.document = document;
    this.edits = edits;
    this.markLength = buffer.content().startsWith(BYTE_ORDER_MARK) ? 1 : 0;
    this.text = new SourceText(buffer.path(), buffer.content().substring(markLength));
    this.syntaxError = new Deferred<>(() -> Syntax.firstError(text));
    this.substance = new Deferred<>(() -> Substance.of(text));
  }

  Document document() {
    return document;
  }

  /**
   * Returns the text as the analyzer wants it: without the byte order mark that editors may send.
   */
  SourceText text() {
    return text;
  }

  Optional<Notice> syntaxError() {
    return syntaxError.get();
  }

  /** Returns whether the two differ at most in layout and plain comments. */
  boolean meansTheSameAs(Revision other) {
    return equals(other) || substance.get().isSameAs(other.substance.get());
  }

  boolean isSavedAt(Path file) {
    try {
      return SourceText.read(file).content().equals(text.content());
    } catch (IOException notSaved) {
      return false;
    }
  }

  /**
   * Returns what tells where a range of this revision is in the document now. It goes by tokens if
   * these are the same, since the log of a formatter's edit can be one change of the whole text.
   */
  UnaryOperator<Range> follower() {
    Revision now = document.current();
    boolean byTokens = !equals(now) && meansTheSameAs(now);
    return range -> {
      int start = follow(Positions.offset(text, range.getStart()), /* isEnd= */ false, byTokens);
      int end = follow(Positions.offset(text, range.getEnd()), /* isEnd= */ true, byTokens);
      return Positions.range(document.buffer().site(start, Math.max(start, end)));
    };
  }

  private int follow(int offset, boolean isEnd, boolean byTokens) {
    Revision now = document.current();
    OptionalInt found =
        byTokens ? substance.get().find(offset, isEnd, now.substance.get()) : OptionalInt.empty();
    if (found.isPresent()) {
      return now.markLength + found.getAsInt();
    }
    return isEnd ? edits.moveEnd(markLength + offset) : edits.moveStart(markLength + offset);
  }
}
