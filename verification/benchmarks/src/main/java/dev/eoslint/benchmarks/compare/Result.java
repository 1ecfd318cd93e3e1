package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.MapReport;
import dev.eoslint.benchmarks.report.TreeRun;
import java.util.Optional;

/**
 * What one build says about one tree.
 *
 * @param failure why the report of the check or the map is missing; empty if both are there
 * @param reused whether the check, and so its time, is from an earlier comparison
 */
record Result(TreeRun check, Optional<MapReport> map, String failure, boolean reused) {

  /** The exit code for invalid options or settings. */
  private static final int REFUSED = 2;

  boolean isRefused() {
    return check.exitCode() == REFUSED;
  }
}
