package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.rules.BuiltInRules;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** The {@code eoslint} command. */
public final class Main {

  private Main() {}

  /** Runs the command line and ends the process with its exit code. */
  public static void main(String[] arguments) {
    // What a library prints must not end up in a report or in the language server's messages.
    System.setOut(System.err);
    Deferred<Linter> linter = new Deferred<>(Main::linter);
    System.exit(new CommandRun(surroundings(), ownJars()).exitCode(linter, arguments));
  }

  /**
   * Loads the analyzer beside the reading of files; a reused result needs neither. What fails there
   * fails again, and is told, in the run.
   */
  static Linter linter() {
    Linter linter = new Linter(BuiltInRules.ruleSet());
    Thread thread = new Thread(new FutureTask<>(linter::prepare, null), "eoslint-preparation");
    thread.setDaemon(true);
    thread.start();
    return linter;
  }

  /**
   * Returns the class path; nothing if eoslint comes from elsewhere, as when a launcher jar refers
   * to it.
   */
  private static List<Path> ownJars() {
    List<File> entries =
        Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
            .map(File::new)
            .toList();
    try {
      File own = new File(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      for (File entry : entries) {
        if (entry.getCanonicalFile().equals(own)) {
          return entries.stream().map(File::toPath).toList();
        }
      }
      return List.of();
    } catch (IOException | URISyntaxException | IllegalArgumentException noFile) {
      return List.of();
    }
  }

  // The launcher chooses the console of java.base, which is null without a terminal.
  @SuppressWarnings("SystemConsoleNull")
  private static Surroundings surroundings() {
    return new Surroundings(
        System.in,
        stream(FileDescriptor.out),
        stream(FileDescriptor.err),
        System.getenv(),
        Path.of("").toAbsolutePath(),
        System.console() != null);
  }

  /** Unlike {@link System#out}, the stream tells when it cannot be written. */
  private static OutputStream stream(FileDescriptor descriptor) {
    return new BufferedOutputStream(new FileOutputStream(descriptor));
  }
}
