package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.function.IntPredicate;

/** Ranges that suppressions are about. */
public final class Scopes {

  private Scopes() {}

  /** Returns whole lines, from the start of the first to the end of the last, 1-based. */
  public static Site lines(SourceText text, int first, int last) {
    return new Site(text.path(), first, 1, last, text.line(last).length() + 1);
  }

  /** Returns the first line after {@code line} that holds content, or else the line after it. */
  static int nextLine(SourceText text, int line, IntPredicate isContent) {
    int next = line + 1;
    while (next < text.lineCount() && !isContent.test(next)) {
      next++;
    }
    return next;
  }

  /** Returns the empty range at which {@code place} starts. */
  public static Site start(Site place) {
    int line = place.startLine();
    return new Site(place.file(), line, place.startColumn(), line, place.startColumn());
  }
}
