package dev.eoslint.cli;

import dev.eoslint.reports.WrappingStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;

/**
 * What the process gives to the command.
 *
 * @param in standard input
 * @param out standard output
 * @param err standard error
 * @param environment the environment variables
 * @param workingFolder the folder that paths of the command line are relative to
 * @param terminal whether standard output goes to people at a terminal
 */
record Surroundings(
    InputStream in,
    OutputStream out,
    OutputStream err,
    Map<String, String> environment,
    Path workingFolder,
    boolean terminal) {

  private static final int NARROWEST = 50;

  /** Returns whether an environment variable is there and not empty. */
  boolean has(String variable) {
    return !environment.getOrDefault(variable, "").isEmpty();
  }

  /** Returns the width of the terminal, which the launcher passes on; empty in a pipe. */
  OptionalInt columns() {
    String columns = environment.getOrDefault("COLUMNS", "");
    return terminal && columns.matches("[1-9]\\d{1,3}")
        ? OptionalInt.of(Math.max(Integer.parseInt(columns), NARROWEST))
        : OptionalInt.empty();
  }

  /** Returns {@code stream} for whole lines of text, which are fitted to the terminal. */
  OutputStream forProse(OutputStream stream) {
    OptionalInt columns = columns();
    return columns.isPresent() ? new WrappingStream(stream, columns.getAsInt()) : stream;
  }

  Surroundings withoutTerminal() {
    return new Surroundings(in, out, err, environment, workingFolder, false);
  }
}
