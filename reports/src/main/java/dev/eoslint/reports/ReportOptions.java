package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.FailingLevel;
import java.io.Serializable;
import java.nio.file.Path;

/**
 * What the formats need to know about a run besides its result.
 *
 * @param toolVersion the version of eoslint
 * @param workingFolder the folder that the paths in a text report are relative to
 * @param failOn which findings fail the run
 * @param failOnGaps whether coverage gaps fail the run
 * @param listGaps whether the text map lists each coverage gap, instead of a few for each cause
 */
public record ReportOptions(
    String toolVersion,
    Path workingFolder,
    FailingLevel failOn,
    boolean failOnGaps,
    boolean listGaps)
    implements Serializable {

  /** Creates options for a text map with a few gaps for each cause. */
  public ReportOptions(
      String toolVersion, Path workingFolder, FailingLevel failOn, boolean failOnGaps) {
    this(toolVersion, workingFolder, failOn, failOnGaps, false);
  }
}
