package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Identifies a pipeline that makes a reported call.
 *
 * @param file the file of its listener or poll, from the root
 * @param symbol the enclosing types and member
 */
public record CallerKey(String file, String symbol) implements Comparable<CallerKey> {

  private static final Comparator<CallerKey> ORDER =
      Comparator.comparing(CallerKey::file).thenComparing(CallerKey::symbol);

  /** Returns the key of the pipeline that starts at {@code entry}. */
  public static CallerKey of(Site entry, SourceTree sources) {
    return new CallerKey(
        entry.file(),
        sources
            .file(entry.file())
            .map(file -> FindingKeys.symbolAt(entry, file, sources))
            .orElse(""));
  }

  /** Returns whether the file was deleted or renamed. */
  public boolean isFileGone(Path root) {
    return FindingKey.isGone(root, file);
  }

  @Override
  public int compareTo(CallerKey other) {
    return ORDER.compare(this, other);
  }
}
