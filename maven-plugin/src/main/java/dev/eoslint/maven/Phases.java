package dev.eoslint.maven;

import java.util.List;

/**
 * Tells how far a build goes in Maven's default lifecycle.
 *
 * @param tasks the goals and phases that the build runs
 */
record Phases(List<String> tasks) {

  private static final List<String> ORDER =
      List.of(
          "validate",
          "initialize",
          "generate-sources",
          "process-sources",
          "generate-resources",
          "process-resources",
          "compile",
          "process-classes",
          "generate-test-sources",
          "process-test-sources",
          "generate-test-resources",
          "process-test-resources",
          "test-compile",
          "process-test-classes",
          "test",
          "prepare-package",
          "package",
          "pre-integration-test",
          "integration-test",
          "post-integration-test",
          "verify",
          "install",
          "deploy");

  /** Returns whether the build runs this phase; false for one of another lifecycle. */
  boolean reach(String phase) {
    int place = ORDER.indexOf(phase);
    return place >= 0 && tasks.stream().anyMatch(task -> ORDER.indexOf(task) >= place);
  }
}
