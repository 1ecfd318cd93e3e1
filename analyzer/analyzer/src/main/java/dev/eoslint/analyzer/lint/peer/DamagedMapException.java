package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;

/** A file cannot be used as the map of a peer. */
final class DamagedMapException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final String REMEDY = " Write it again with 'eoslint map --format json'.";

  private final int line;

  DamagedMapException(int line, String message) {
    super(message, null, false, false);
    this.line = Math.max(line, 1);
  }

  static DamagedMapException at(int line, String fault) {
    return new DamagedMapException(
        line, "The map of this peer is damaged: " + fault + "." + REMEDY);
  }

  Notice in(String file) {
    return new Notice(
        Notice.Level.INCOMPLETE, new Site(file, line, 1, line, 1), String.valueOf(getMessage()));
  }
}
