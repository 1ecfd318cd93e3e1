package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.TextTable;
import dev.eoslint.benchmarks.speed.Ratios;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The processor time of the checks that both builds have finished. */
final class CpuTimes {
  private record Sample(Tree tree, double before, double after) {}

  private final List<Sample> samples = new ArrayList<>();
  private int reusedBefore;
  private int reusedAfter;

  void add(Tree tree, Result before, Result after) {
    if (!before.check().failed() && !after.check().failed()) {
      samples.add(
          new Sample(
              tree,
              before.check().cpu().toMillis() / 1000.0,
              after.check().cpu().toMillis() / 1000.0));
      reusedBefore += before.reused() ? 1 : 0;
      reusedAfter += after.reused() ? 1 : 0;
    }
  }

  String render() {
    TextTable table = new TextTable(1, "", "OLD", "NEW", "NEW / OLD");
    Ratios ratios = new Ratios();
    List<Sample> repositories = samples.stream().filter(each -> !each.tree().isCase()).toList();
    for (Sample sample : repositories) {
      row(table, sample.tree().name(), List.of(sample));
      ratios.add(sample.tree().name(), sample.after(), sample.before());
    }
    row(table, "All repositories", repositories);
    // One case takes a few ticks of the clock, and its time depends on the cases before it.
    row(table, "All cases", samples.stream().filter(each -> each.tree().isCase()).toList());
    return "\n== CPU seconds of the check\n"
        + table.render()
        + (repositories.isEmpty() ? "" : ratios.summary() + "\n")
        + reuse();
  }

  private String reuse() {
    return reusedBefore + reusedAfter == 0
        ? ""
        : String.format(
            Locale.ROOT,
            "Times from an earlier run: %d of OLD, %d of NEW. To measure both now, add --again.\n",
            reusedBefore,
            reusedAfter);
  }

  private static void row(TextTable table, String name, List<Sample> samples) {
    if (!samples.isEmpty()) {
      double before = samples.stream().mapToDouble(Sample::before).sum();
      double after = samples.stream().mapToDouble(Sample::after).sum();
      table.row(name, number(before), number(after), before > 0 ? number(after / before) : "-");
    }
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
