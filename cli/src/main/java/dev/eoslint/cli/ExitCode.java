package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.Gate;
import java.util.List;

/** What the exit code of the command means; the same for every output format. */
enum ExitCode {
  CLEAN(0, "No finding at or above the failing level."),
  FINDINGS(
      1,
      "Findings at or above the failing level, a baseline entry whose mistake is fixed, or, with --fail-on-gaps, a file or client that was not checked."),
  USAGE(2, "Invalid command line, settings, baseline or Git revision."),
  FAULT(3, "A file could not be analyzed or a report could not be written. Overrides 1."),
  NO_SHUTDOWN(1, "The editor left without shutting the language server down.");

  private final int number;
  private final String meaning;

  ExitCode(int number, String meaning) {
    this.number = number;
    this.meaning = meaning;
  }

  static ExitCode of(Gate.Verdict verdict) {
    return switch (verdict) {
      case INCOMPLETE -> FAULT;
      case FINDINGS, GAPS, STALE_BASELINE -> FINDINGS;
      case PASSED -> CLEAN;
    };
  }

  int number() {
    return number;
  }

  /** Returns those of a check, as the help lists them. */
  static Usage.Section section() {
    return section(CLEAN.meaning, FINDINGS.meaning);
  }

  /** Returns all of them for a command that passes and fails on something other than findings. */
  static Usage.Section section(String passed, String failed) {
    return new Usage.TermSection(
        "Exit codes",
        List.of(
            CLEAN.term(passed),
            FINDINGS.term(failed),
            USAGE.term(USAGE.meaning),
            FAULT.term(FAULT.meaning)));
  }

  private Usage.Term term(String explanation) {
    return new Usage.Term(Integer.toString(number), explanation);
  }
}
