package dev.eoslint.analyzer.project.model;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;

/**
 * A build file is malformed or past a limit. The message never quotes the file, which may hold
 * secrets.
 */
public final class BuildFileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int line;

  /** Creates an exception for a whole file; {@code problem} is a clause such as "it is empty". */
  public BuildFileException(String problem) {
    this(problem, 1);
  }

  /** Creates an exception for a 1-based line. */
  public BuildFileException(String problem, int line) {
    super(problem);
    this.line = Math.max(line, 1);
  }

  CoverageGap gapIn(String file) {
    return new CoverageGap(
        new Site(file, line, 1, line, 1),
        CoverageGap.Kind.UNREADABLE_FILE,
        "Dependencies and versions in this build file are unknown: " + getMessage() + ".",
        "Correct the file, or exclude it if the build does not use it.");
  }
}
