package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.TextTable;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What was measured, as text. */
final class SpeedReport {

  /** The names that the measured programs have. */
  static final String EOSLINT = "eoslint";

  static final String SCAN = "byte scan";
  static final String PMD = "PMD, one rule";
  static final String PMD_CACHED = "PMD cached";
  static final String REPEATED = "repeated";
  static final String VERSION = "--version";
  static final List<String> MODES =
      List.of(
          "--select=main-checks",
          "--min-severity=warning",
          "--select=main-checks --min-severity=warning");

  static final String WITHOUT_JARS = "without jars";
  static final String COLD = "jars, cold cache";
  static final String WARM = "jars, warm cache";

  private SpeedReport() {}

  /**
   * One tree of several copies.
   *
   * @param copies how many copies
   * @param javaFiles how many Java files all of them hold
   * @param series what was measured
   */
  record Step(int copies, long javaFiles, Series series) {

    double millisecondsPerFile() {
      return series.median() * 1000 / javaFiles;
    }

    double kibibytesPerFile() {
      return series.peakMebibytes() * 1024 / javaFiles;
    }
  }

  /** Returns the times of all programs, and their ratios. */
  static String race(Map<String, Series> measured) {
    return times(measured) + ratio(measured, EOSLINT, SCAN, 1) + ratio(measured, PMD, EOSLINT, 1);
  }

  /** Returns one row for each tree; a dash stands for what was not measured. */
  static String publicTrees(Map<PublicTree, Map<String, Series>> trees) {
    TextTable table =
        new TextTable(
            1,
            "tree",
            PMD,
            PMD_CACHED,
            "cold",
            REPEATED,
            VERSION,
            "PMD / cold",
            "goal",
            "PMD / repeated",
            "cold MiB");
    trees.forEach((tree, measured) ->
        table.row(
            tree.repository(),
            median(measured, PMD),
            median(measured, PMD_CACHED),
            median(measured, EOSLINT),
            median(measured, REPEATED),
            median(measured, VERSION),
            pmdOver(measured, EOSLINT),
            tree.goal(),
            pmdOver(measured, REPEATED),
            decimal(measured.getOrDefault(EOSLINT, new Series()).peakMebibytes(), 0)));
    return table.render();
  }

  /** Returns a row for each tree and each of the {@link #MODES}. */
  static String modes(Map<PublicTree, Map<String, Series>> trees) {
    TextTable table = new TextTable(2, "tree", "options", "cold", "PMD / cold");
    trees.forEach((tree, measured) ->
        MODES.forEach(mode ->
            table.row(tree.repository(), mode, median(measured, mode), pmdOver(measured, mode))));
    return table.render();
  }

  private static String median(Map<String, Series> measured, String name) {
    Series series = measured.get(name);
    return series == null ? "-" : decimal(series.median(), 2);
  }

  private static String pmdOver(Map<String, Series> measured, String name) {
    Series pmd = measured.get(PMD);
    Series own = measured.get(name);
    return pmd == null || own == null ? "-" : decimal(pmd.median() / own.median(), 2);
  }

  /** Returns the times with and without a class path, and their ratios. */
  static String libraries(Map<String, Series> measured) {
    return times(measured)
        + ratio(measured, COLD, WITHOUT_JARS, 2)
        + ratio(measured, WARM, WITHOUT_JARS, 2);
  }

  private static String times(Map<String, Series> measured) {
    TextTable times = new TextTable(1, "program", "median s", "fastest s", "slowest s", "peak MiB");
    measured.forEach((name, series) ->
        times.row(
            name,
            decimal(series.median(), 3),
            decimal(series.fastest(), 3),
            decimal(series.slowest(), 3),
            decimal(series.peakMebibytes(), 0)));
    return times.render() + "\n";
  }

  private static String ratio(
      Map<String, Series> measured, String slower, String faster, int digits) {
    Series numerator = measured.get(slower);
    Series denominator = measured.get(faster);
    return numerator == null || denominator == null
        ? ""
        : slower
            + " / "
            + faster
            + ": "
            + decimal(Statistics.medianRatio(numerator.seconds(), denominator.seconds()), digits)
            + "x\n";
  }

  /** Returns what a file costs in more and more copies of a tree. */
  static String growth(List<Step> steps) {
    TextTable table =
        new TextTable(
            0, "copies", "Java files", "median s", "ms per file", "peak MiB", "KiB per file");
    for (Step step : steps) {
      table.row(
          step.copies(),
          step.javaFiles(),
          decimal(step.series().median(), 3),
          decimal(step.millisecondsPerFile(), 3),
          decimal(step.series().peakMebibytes(), 0),
          decimal(step.kibibytesPerFile(), 1));
    }
    Step first = steps.get(0);
    Step last = steps.get(steps.size() - 1);
    double time = last.millisecondsPerFile() / first.millisecondsPerFile();
    double memory = last.kibibytesPerFile() / first.kibibytesPerFile();
    return table.render()
        + growthLine("time", time, first, last)
        + growthLine("memory", memory, first, last);
  }

  private static String growthLine(String what, double growth, Step first, Step last) {
    return String.format(
        Locale.ROOT,
        "%s per file, %dx against %dx: %.2fx%n",
        what,
        last.copies(),
        first.copies(),
        growth);
  }

  private static String decimal(double value, int digits) {
    return String.format(Locale.ROOT, "%." + digits + "f", value);
  }
}
