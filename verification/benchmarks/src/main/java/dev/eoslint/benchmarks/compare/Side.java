package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.EoslintCommand;
import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.report.MapReport;
import dev.eoslint.benchmarks.report.ReportedGap;
import dev.eoslint.benchmarks.report.TreeRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of the two builds.
 *
 * @param cold starts a process for each run
 * @param warm runs the cases
 * @param kept the folder of this build's results
 */
record Side(Launcher cold, Launcher warm, Path kept, RunOptions options) {

  /** Checks and maps {@code isolated}, which is {@code tree} or its copy. */
  Result run(Tree tree, String digest, Checkout isolated) throws IOException, InterruptedException {
    List<String> forCheck =
        Stream.concat(tree.checkOptions().stream(), options.forCheck.stream()).distinct().toList();
    KeptRun checking =
        entry(tree, new Digest().text(digest).text("check").text(String.join("\0", forCheck)));
    TreeRun check = command(checking, forCheck, isolated).lint(tree.name(), isolated.root());
    if (!check.failed() && isRepeatable(check.report().gaps())) {
      checking.keep();
    }
    if (check.failed()) {
      return new Result(
          check,
          Optional.empty(),
          "check, exit code " + check.exitCode() + ": " + portable(check.failure(), isolated),
          checking.isReused());
    }
    KeptRun mapping = entry(tree, new Digest().text(digest).text("map"));
    MapReport map;
    try {
      map = command(mapping, List.of(), isolated).map(isolated.root());
    } catch (IOException failed) {
      return new Result(
          check,
          Optional.empty(),
          portable("map: " + failed.getMessage(), isolated),
          checking.isReused());
    }
    if (isRepeatable(map.gaps())) {
      mapping.keep();
    }
    return new Result(check, Optional.of(map), "", checking.isReused());
  }

  /** The path of a copy differs with each comparison. */
  private static String portable(String message, Checkout tree) {
    return message.replace(tree.root().toString(), ".");
  }

  /** An internal error may come from the state of the machine. */
  private static boolean isRepeatable(List<ReportedGap> gaps) {
    return gaps.stream().noneMatch(gap -> gap.kind().equals("internal-error"));
  }

  private KeptRun entry(Tree tree, Digest key) {
    boolean isWarm = tree.isCase() && !options.cold;
    return new KeptRun(
        kept.resolve(key.text(isWarm ? "warm" : "cold").hex() + ".gz"),
        isWarm ? warm : cold,
        options.again);
  }

  private EoslintCommand command(Launcher launcher, List<String> own, Checkout tree) {
    return new EoslintCommand(
        launcher,
        Stream.concat(own.stream(), tree.options().stream()).toList(),
        Duration.ofSeconds(options.timeout));
  }
}
