package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.Progress;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Fixes the findings that fail a check of the same request, and those of selected rules. */
public record Fixer(Linter linter, LintRequest request, Options options) {

  /**
   * Which fixes to apply.
   *
   * @param unsafe whether unsafe fixes are applied too
   * @param baseline whether the findings that the baseline accepts are left as they are
   * @param files the files to fix among those of the request's inputs
   */
  public record Options(boolean unsafe, boolean baseline, Predicate<Path> files) {}

  /** Returns what {@link #fix} would do, and writes nothing. */
  public FixOutcome preview(Progress progress) throws CheckException {
    return plan(progress).outcome();
  }

  /**
   * Writes the fixed files. One that cannot be written is a failure, and the others are written.
   */
  public FixOutcome fix(Progress progress) throws CheckException {
    return plan(progress).write();
  }

  FixRun plan(Progress progress) throws CheckException {
    FixRun run = new FixRun(linter, request, options, progress);
    run.applyInMemory();
    return run;
  }
}
