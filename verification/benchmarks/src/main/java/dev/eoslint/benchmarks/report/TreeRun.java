package dev.eoslint.benchmarks.report;

import java.io.IOException;
import java.time.Duration;

/**
 * One run of eoslint.
 *
 * @param repository the repository whose tree was linted
 * @param wall how long it took
 * @param cpu its processor time
 * @param exitCode the exit code
 * @param report the report; empty when there is none
 * @param failure why there is no report; empty when there is one
 */
public record TreeRun(
    String repository,
    Duration wall,
    Duration cpu,
    int exitCode,
    TreeReport report,
    String failure) {

  /**
   * Returns this run.
   *
   * @throws IOException when it gave no report
   */
  public TreeRun orThrow() throws IOException {
    if (failed()) {
      throw new IOException(failure);
    }
    return this;
  }

  /** Tells whether the run gave no report. */
  public boolean failed() {
    return !failure.isEmpty();
  }
}
