package dev.eoslint.reports;

import java.io.Serializable;
import java.nio.file.Path;

/**
 * What the formats need to know about a run besides its result.
 *
 * @param toolVersion the version of eoslint
 * @param workingFolder the folder that the paths in a text report are relative to
 * @param listGaps whether the text map lists each coverage gap, instead of a few for each cause
 * @param commands those that the reports for people advise
 */
public record ReportOptions(
    String toolVersion, Path workingFolder, boolean listGaps, Commands commands)
    implements Serializable {

  /** Creates options for the command, with a few gaps for each cause in a text map. */
  public ReportOptions(String toolVersion, Path workingFolder) {
    this(toolVersion, workingFolder, false, Commands.COMMAND_LINE);
  }
}
