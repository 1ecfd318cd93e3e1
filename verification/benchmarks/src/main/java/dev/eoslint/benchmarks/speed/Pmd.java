package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The linter that eoslint is measured against. */
final class Pmd {

  private Pmd() {}

  static Competitor competitor(String name, Path libraries, Path rule, String cacheOption) {
    return new Competitor(
        name,
        List.of(
            Competitor.java(),
            "-cp",
            libraries.toAbsolutePath() + "/*",
            "net.sourceforge.pmd.cli.PmdCli",
            "check",
            "--rulesets",
            rule.toAbsolutePath().toString(),
            cacheOption,
            "--no-progress",
            "--format",
            "text",
            "--dir"),
        Pmd::isDone);
  }

  /**
   * PMD ends with 4 when it finds something, and with 5 when it could not parse something. Where it
   * could not resolve a type it ends with 1, as it does when it fails, but sums its work up.
   */
  private static boolean isDone(Outcome outcome) {
    return Set.of(0, 4, 5).contains(outcome.exitCode())
        || (outcome.exitCode() == 1 && outcome.errors().contains("processing error"));
  }
}
