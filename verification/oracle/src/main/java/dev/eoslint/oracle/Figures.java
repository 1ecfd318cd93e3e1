package dev.eoslint.oracle;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.runner.Observation;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** How far eoslint agrees with the runs of some programs. */
record Figures(List<Comparison> comparisons) {

  static Figures of(List<Program> programs, List<Observation> observations) {
    Linter linter = new Linter(BuiltInRules.ruleSet());
    return new Figures(
        IntStream.range(0, programs.size())
            .parallel()
            .mapToObj(i -> compare(programs.get(i), observations.get(i), linter))
            .toList());
  }

  private static Comparison compare(Program program, Observation observation, Linter linter) {
    try {
      return Comparison.of(program, observation, linter);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  Figures where(Predicate<Comparison> condition) {
    return new Figures(comparisons.stream().filter(condition).toList());
  }

  int size() {
    return comparisons.size();
  }

  Figures harmful() {
    return where(comparison -> comparison.observation().harmful());
  }

  Figures harmless() {
    return where(comparison -> !comparison.observation().harmful());
  }

  Figures withFinding() {
    return where(comparison -> !comparison.findings().isEmpty());
  }

  String table() {
    StringBuilder table = new StringBuilder();
    table.append(
        row(
            "",
            "programs",
            "too strong",
            "at a sink",
            "harmful: warned",
            "harmless: verdict",
            "harmless: warned"));
    for (Family family : Family.values()) {
      table.append(where(c -> c.program().family() == family).line(family.prefix()));
    }
    return table.append(line("all")).toString();
  }

  private String line(String name) {
    Figures harmful = harmful();
    Figures harmless = harmless();
    return row(
        name,
        size(),
        where(Comparison::tooStrong).size(),
        where(Comparison::sinkTooStrong).size(),
        harmful.where(Comparison::warnsAtHarm).shareOf(harmful),
        harmless.where(Comparison::hasObservedVerdict).shareOf(harmless),
        harmless.withFinding().shareOf(harmless));
  }

  private String shareOf(Figures all) {
    return size()
        + "/"
        + all.size()
        + (all.size() == 0 ? "" : " " + 100 * size() / all.size() + "%");
  }

  private static String row(Object... cells) {
    return String.format(Locale.ROOT, "%-4s %9s %11s %10s %18s %18s %18s\n", cells);
  }
}
