package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Collection;
import java.util.Comparator;
import java.util.TreeSet;

/**
 * A range of text and what replaces it.
 *
 * @param site the range; empty for an insertion
 * @param replacement the new text, with the line ends of the file
 */
@Api
public record TextEdit(@Api Site site, @Api String replacement) implements Comparable<TextEdit> {

  private static final Comparator<TextEdit> ORDER =
      Comparator.comparing(TextEdit::site).thenComparing(TextEdit::replacement);

  /** Returns whether the two differ and overlap or touch, so that only one can be applied. */
  public boolean conflictsWith(TextEdit other) {
    return !equals(other)
        && site.file().equals(other.site.file())
        && !endsBefore(site, other.site)
        && !endsBefore(other.site, site);
  }

  private static boolean endsBefore(Site first, Site second) {
    return first.endLine() < second.startLine()
        || (first.endLine() == second.startLine() && first.endColumn() < second.startColumn());
  }

  /**
   * Returns the content of {@code text} after those of the edits that are in its file.
   *
   * @param edits edits without conflicts; equal ones are applied once
   */
  public static String apply(SourceText text, Collection<TextEdit> edits) {
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (TextEdit edit : new TreeSet<>(edits)) {
      Site site = edit.site;
      if (site.file().equals(text.path())) {
        result.append(text.content(), done, text.offset(site.startLine(), site.startColumn()));
        result.append(edit.replacement);
        done = text.offset(site.endLine(), site.endColumn());
      }
    }
    return result.append(text.content(), done, text.content().length()).toString();
  }

  /** Orders by file and position. */
  @Override
  public int compareTo(TextEdit other) {
    return ORDER.compare(this, other);
  }
}
