package dev.eoslint.benchmarks.compare;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that say how both builds are run. */
final class RunOptions {
  @Option(
      names = "--check-option",
      paramLabel = "OPTION",
      description = "An option for 'eoslint check', such as --min-severity=warning. Repeatable.")
  List<String> forCheck = new ArrayList<>();

  @Option(names = "--again", description = "Run and time both builds, whatever is kept.")
  boolean again;

  @Option(names = "--cold", description = "Give each case new processes too, which is slow.")
  boolean cold;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "When a run is given up. Default: 600.")
  int timeout = 600;
}
