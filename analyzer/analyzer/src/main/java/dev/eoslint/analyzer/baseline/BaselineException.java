package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;

/** The baseline cannot be read or written. The file is unchanged. */
public final class BaselineException extends Exception {

  private static final long serialVersionUID = 1L;

  private final Notice problem;

  /** Reports a problem of the file as a whole. */
  BaselineException(String file, String inRoot, String message) {
    super(file + ": " + message);
    this.problem = noticeAt(inRoot, 1, message);
  }

  BaselineException(String file, String inRoot, int line, String message) {
    super(file + ":" + line + ": " + message);
    this.problem = noticeAt(inRoot, line, message);
  }

  /** Returns what is wrong, at a site relative to the root of the project. */
  public Notice problem() {
    return problem;
  }

  private static Notice noticeAt(String inRoot, int line, String message) {
    return new Notice(Notice.Level.INCOMPLETE, new Site(inRoot, line, 1, line, 1), message);
  }
}
