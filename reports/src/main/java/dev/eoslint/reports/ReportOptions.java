package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.FailingLevel;
import java.nio.file.Path;

/**
 * What the formats need to know about a run besides its result.
 *
 * @param toolVersion the version of eoslint
 * @param workingFolder the folder that the paths in a text report are relative to
 * @param failOn which findings fail the run
 * @param failOnGaps whether coverage gaps fail the run
 */
public record ReportOptions(
    String toolVersion, Path workingFolder, FailingLevel failOn, boolean failOnGaps) {}
