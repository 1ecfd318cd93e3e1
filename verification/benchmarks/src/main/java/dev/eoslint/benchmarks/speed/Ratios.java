package dev.eoslint.benchmarks.speed;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The ratios of two programs' times, one for each tree. */
public final class Ratios {
  private final Map<String, Double> byTree = new TreeMap<>();

  /** Adds a tree, unless the divisor was too short to be measured. */
  public void add(String tree, double dividend, double divisor) {
    if (divisor > 0) {
      byTree.put(tree, dividend / divisor);
    }
  }

  /** Returns the median and the largest ratio, in one line. */
  public String summary() {
    return byTree.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(worst ->
            String.format(
                Locale.ROOT,
                "Median of %d: %.2f, worst: %.2f (%s)",
                byTree.size(),
                Statistics.median(byTree.values()),
                worst.getValue(),
                worst.getKey()))
        .orElse("No tree was timed.");
  }
}
