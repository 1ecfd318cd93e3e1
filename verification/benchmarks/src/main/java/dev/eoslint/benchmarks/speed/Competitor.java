package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.ChildProcess.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A program that is measured.
 *
 * @param name its name
 * @param command the program and its arguments; the root of the tree follows them
 * @param done whether it has done its work
 */
record Competitor(String name, List<String> command, Predicate<Outcome> done) {

  Competitor {
    command = List.copyOf(command);
  }

  /** Creates a program that has done its work when it ends with one of {@code exitCodes}. */
  Competitor(String name, List<String> command, Set<Integer> exitCodes) {
    this(name, command, outcome -> exitCodes.contains(outcome.exitCode()));
  }

  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }
}
