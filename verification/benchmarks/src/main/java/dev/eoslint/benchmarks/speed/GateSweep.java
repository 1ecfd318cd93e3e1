package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.EoslintCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;

/** Times the gate once on each of many trees, to find those on which it is slow beside PMD. */
record GateSweep(EoslintCommand gate, Competitor pmd, PrintWriter out) {

  void over(Path folder) throws IOException, InterruptedException {
    Ratios ratios = new Ratios();
    out.printf("%n== Seconds of the gate and of PMD, and their ratio%n");
    for (Checkout checkout : Checkout.allIn(folder)) {
      Path tree = checkout.root().toRealPath();
      double theirs = Race.once(pmd, tree);
      double ours = gate.lint(checkout.name(), tree).orThrow().wall().toMillis() / 1000.0;
      ratios.add(checkout.name(), ours, theirs);
      out.printf(
          Locale.ROOT, "%6.1f %6.1f %6.2f  %s%n", ours, theirs, ours / theirs, checkout.name());
    }
    out.println(ratios.summary());
  }
}
