package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.Notice;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;

/**
 * Reads {@code --require-compiled}, which keeps a CI job from passing on Kotlin that it has not
 * read.
 */
record RequireCompiledOption(Arguments arguments) {

  static final Option REQUIRE_COMPILED =
      Usage.flag(
          "require-compiled",
          "Exit with code 3 if the classes of Kotlin code are missing or older than their sources.");

  private static final String MESSAGE =
      "Kotlin must be compiled before this check. Run 'mvn compile' or 'gradle classes' first,"
          + " the latter with --rerun-tasks if a file was only touched. If the code need not be checked, exclude it.";

  /** Returns a result that is incomplete, in every report, if classes are required and missing. */
  LintResult over(LintResult result) {
    if (!arguments.has(REQUIRE_COMPILED)) {
      return result;
    }
    Stream<Notice> failures =
        result.coverage().gaps().stream()
            .filter(CoverageGap::uncompiled)
            .map(gap -> new Notice(Notice.Level.INCOMPLETE, gap.site(), MESSAGE));
    return result.withNotices(failures.toList()).withGate(gate -> gate.withFailOnIncomplete(true));
  }
}
