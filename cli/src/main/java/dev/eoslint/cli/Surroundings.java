package dev.eoslint.cli;

import dev.eoslint.reports.WrappingStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * What the process gives to the command.
 *
 * @param in standard input
 * @param out standard output
 * @param err standard error
 * @param environment the environment variables
 * @param workingFolder the folder that paths of the command line are relative to
 * @param terminal whether standard output goes to people at a terminal
 * @param layout how the user wants text to be laid out
 * @param nanoTime the clock that progress is told by, as {@link System#nanoTime}
 */
record Surroundings(
    InputStream in,
    OutputStream out,
    OutputStream err,
    Map<String, String> environment,
    Path workingFolder,
    boolean terminal,
    Layout layout,
    LongSupplier nanoTime) {

  private static final int NARROWEST = 50;
  private static final int COLUMNS_OF_LOG = 100;

  /** Creates surroundings with the system's clock, in which no layout is chosen yet. */
  Surroundings(
      InputStream in,
      OutputStream out,
      OutputStream err,
      Map<String, String> environment,
      Path workingFolder,
      boolean terminal) {
    this(in, out, err, environment, workingFolder, terminal, Layout.AUTO, System::nanoTime);
  }

  /** Returns whether an environment variable is there and not empty. */
  boolean has(Variable variable) {
    return !value(variable).isEmpty();
  }

  /** Returns the value of an environment variable; empty if it is not set. */
  String value(Variable variable) {
    return environment.getOrDefault(variable.name(), "");
  }

  /** Returns all that can make one command line mean or print something else. */
  List<Object> cacheKey() {
    return List.of(workingFolder, terminal, Stream.of(Variable.values()).map(this::value).toList());
  }

  /**
   * Returns the folder that the launchers keep their archive in; empty if nothing is to be kept.
   */
  Optional<Path> cacheFolder() {
    if (has(Variable.EOSLINT_CACHE)) {
      return value(Variable.EOSLINT_CACHE).equals("off")
          ? Optional.empty()
          : folderIn(Variable.EOSLINT_CACHE);
    }
    return (File.separatorChar == '\\' ? folderIn(Variable.LOCALAPPDATA) : Optional.<Path>empty())
        .or(() -> folderIn(Variable.XDG_CACHE_HOME))
        .or(() -> folderIn(Variable.HOME).map(home -> home.resolve(".cache")))
        .map(caches -> caches.resolve("eoslint"));
  }

  /** Returns the folder of the local Maven repository; empty if none is to be read. */
  Optional<Path> mavenRepository() {
    if (has(Variable.EOSLINT_MAVEN_REPOSITORY)) {
      return value(Variable.EOSLINT_MAVEN_REPOSITORY).equals("off")
          ? Optional.empty()
          : folderIn(Variable.EOSLINT_MAVEN_REPOSITORY);
    }
    return folderIn(Variable.USERPROFILE)
        .filter(any -> File.separatorChar == '\\')
        .or(() -> folderIn(Variable.HOME))
        .map(home -> home.resolve(".m2").resolve("repository"));
  }

  private Optional<Path> folderIn(Variable variable) {
    try {
      return has(variable) ? Optional.of(workingFolder.resolve(value(variable))) : Optional.empty();
    } catch (InvalidPathException unusable) {
      return Optional.empty();
    }
  }

  /**
   * Returns the width at which lines break: that of the terminal, which the launcher passes on, or
   * that of a log in the terminal's layout. Empty if lines stay whole, as in a pipe.
   */
  OptionalInt columns() {
    if (layout == Layout.LINE || (layout == Layout.AUTO && !terminal)) {
      return OptionalInt.empty();
    }
    String columns = value(Variable.COLUMNS);
    if (columns.matches("[1-9]\\d{1,3}")) {
      return OptionalInt.of(Math.max(Integer.parseInt(columns), NARROWEST));
    }
    return layout.hasFrames() ? OptionalInt.of(COLUMNS_OF_LOG) : OptionalInt.empty();
  }

  /** Returns {@code stream} for whole lines of text, which are fitted to the terminal. */
  OutputStream forProse(OutputStream stream) {
    OptionalInt columns = columns();
    return columns.isPresent() ? new WrappingStream(stream, columns.getAsInt()) : stream;
  }

  /** Writes lines to standard error, each of them whole. */
  void tell(List<String> lines) throws IOException {
    for (String line : lines) {
      err.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
    err.flush();
  }

  Surroundings with(Layout other) {
    return new Surroundings(in, out, err, environment, workingFolder, terminal, other, nanoTime);
  }

  Surroundings writingTo(OutputStream otherOut, OutputStream otherErr) {
    return new Surroundings(
        in, otherOut, otherErr, environment, workingFolder, terminal, layout, nanoTime);
  }
}
