package dev.eoslint.benchmarks.speed;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Times the gate once on each of many trees, to find those on which it is slow beside PMD. */
record GateSweep(Competitor gate, Competitor pmd, PrintWriter out) {

  void over(Path folder) throws IOException, InterruptedException {
    List<Double> ratios = new ArrayList<>();
    out.printf("%n== Seconds of the gate and of PMD, and their ratio%n");
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path tree : entries.filter(Files::isDirectory).sorted().toList()) {
        double theirs = Race.once(pmd, tree.toRealPath());
        double ours = Race.once(gate, tree.toRealPath());
        ratios.add(ours / theirs);
        out.printf(
            Locale.ROOT,
            "%6.1f %6.1f %6.2f  %s%n",
            ours,
            theirs,
            ours / theirs,
            tree.getFileName());
      }
    }
    out.printf(
        Locale.ROOT,
        "Median of %d: %.2f, worst: %.2f%n",
        ratios.size(),
        Statistics.median(ratios),
        Collections.max(ratios));
  }
}
