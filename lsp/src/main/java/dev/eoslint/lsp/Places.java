package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.SourceText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.eclipse.lsp4j.Range;

/** Relates the texts that a run saw to the editor's. It is valid until the next edit. */
final class Places {

  private final Map<Path, Revision> seen;
  private final Documents documents;
  private final Map<Revision, UnaryOperator<Range>> followers = new HashMap<>();

  Places(Map<Path, Revision> seen, Documents documents) {
    this.seen = seen;
    this.documents = documents;
  }

  /** Returns where a range is now, after the edits that the run has not seen. */
  Range follow(Path file, Range range) {
    return seenOf(file)
        .map(revision -> followers.computeIfAbsent(revision, Revision::follower).apply(range))
        .orElse(range);
  }

  /** Returns whether the run saw a file as the editor has it now, but for layout and comments. */
  boolean isCurrent(Path file) {
    return documents.at(file).stream()
        .allMatch(open -> seenOf(file).filter(open.current()::meansTheSameAs).isPresent());
  }

  /**
   * Returns whether an edit of the run still fits. On a line that has changed, it could delete a
   * new comment or end up in one.
   */
  boolean canEdit(Path file, Range range) {
    Optional<Revision> then = seenOf(file);
    if (then.isEmpty()) {
      return documents.at(file).isEmpty();
    }
    Document document = then.get().document();
    return documents.at(file).equals(Optional.of(document))
        && isCurrent(file)
        && linesOf(then.get().text(), range)
            .equals(linesOf(document.current().text(), follow(file, range)));
  }

  private static List<String> linesOf(SourceText text, Range range) {
    return IntStream.rangeClosed(range.getStart().getLine(), range.getEnd().getLine())
        .mapToObj(line -> text.line(line + 1))
        .toList();
  }

  private Optional<Revision> seenOf(Path file) {
    return Optional.ofNullable(seen.get(file))
        .or(() -> documents.at(file).flatMap(Document::fromDisk));
  }
}
