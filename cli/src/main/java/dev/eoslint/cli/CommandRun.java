package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.reports.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one command line and never ends the process. */
final class CommandRun {

  /** The names of all commands. */
  static final List<String> COMMANDS =
      List.of(
          "add-inbox",
          "baseline",
          "check",
          "explain",
          "fix",
          "lsp",
          "map",
          "rules",
          "settings-schema",
          "why");

  private static final String DEFAULT_COMMAND = "check";
  private static final List<String> TOP_LEVEL_OPTIONS = List.of("-h", "--help", "-V", "--version");

  /** Enough to find the place; the trace of a full stack has a thousand. */
  private static final int SHOWN_FRAMES = 30;

  private final Surroundings surroundings;
  private final List<Path> ownJars;
  private final PrintWriter err;

  /** Creates a run that reuses no result. */
  CommandRun(Surroundings surroundings) {
    this(surroundings, List.of());
  }

  /** Creates a run that reuses the results of the program in {@code ownJars}. */
  CommandRun(Surroundings surroundings, List<Path> ownJars) {
    this.ownJars = ownJars;
    this.surroundings = surroundings;
    this.err =
        new PrintWriter(surroundings.forProse(surroundings.err()), true, StandardCharsets.UTF_8);
  }

  /**
   * Runs a command line and returns its exit code.
   *
   * @param linter returns the linter; when it fails, that is a fault like any other
   */
  int exitCode(Supplier<Linter> linter, String... arguments) {
    try {
      ExitCode exitCode = run(linter, List.of(arguments));
      surroundings.out().flush();
      surroundings.err().flush();
      return exitCode.number();
    } catch (ExecutionException wrapped) {
      return explain(Objects.requireNonNullElse(wrapped.getCause(), wrapped));
    } catch (UsageException
        | SettingsException
        | CheckException
        | IOException
        | RuntimeException
        | OutOfMemoryError
        | StackOverflowError
        | LinkageError
        | AssertionError failure) {
      return explain(failure);
    }
  }

  /** A command line that names no command is one of {@link #DEFAULT_COMMAND}. */
  private ExitCode run(Supplier<Linter> linter, List<String> line)
      throws UsageException, SettingsException, CheckException, IOException, ExecutionException {
    String first = line.isEmpty() ? "" : line.get(0);
    if (TOP_LEVEL_OPTIONS.contains(first)) {
      return tellOfProgram(linter, line);
    }
    boolean named = COMMANDS.contains(first);
    String name = named ? first : DEFAULT_COMMAND;
    Usage usage = command(name, linter, surroundings).usage();
    Arguments arguments = Arguments.read(usage, line.subList(named ? 1 : 0, line.size()));
    if (arguments.has(Usage.HELP)) {
      return print(HelpText.of(usage, surroundings.columns()));
    }
    Layout layout =
        usage.options().contains(Layout.OPTION)
            ? Layout.chosen(arguments, surroundings)
            : Layout.AUTO;
    return command(name, linter, surroundings.with(layout)).run(arguments);
  }

  private Command command(String name, Supplier<Linter> linter, Surroundings surroundings) {
    return switch (name) {
      case "add-inbox" -> new InboxCommand(linter, surroundings);
      case "baseline" -> new BaselineCommand(linter, surroundings);
      case "check" -> new CheckCommand(linter, surroundings, ownJars);
      case "explain" -> new ExplainCommand(linter, surroundings);
      case "fix" -> new FixCommand(linter, surroundings);
      case "lsp" -> new LspCommand(linter, surroundings, ownJars);
      case "map" -> new MapCommand(linter, surroundings);
      case "rules" -> new RulesCommand(linter, surroundings);
      case "settings-schema" -> new SchemaCommand(linter, surroundings);
      case "why" -> new WhyCommand(linter, surroundings);
      default -> throw new IllegalArgumentException("There is no command '" + name + "'.");
    };
  }

  private ExitCode tellOfProgram(Supplier<Linter> linter, List<String> line)
      throws UsageException, IOException {
    Usage program =
        ProgramUsage.of(
            COMMANDS.stream().map(name -> command(name, linter, surroundings).usage()).toList());
    return print(
        Arguments.read(program, line).has(Usage.HELP)
            ? HelpText.of(program, surroundings.columns())
            : "eoslint " + ToolVersion.number() + "\n");
  }

  private ExitCode print(String text) throws IOException {
    surroundings.out().write(text.getBytes(StandardCharsets.UTF_8));
    return ExitCode.CLEAN;
  }

  private int explain(Throwable failure) {
    if (failure instanceof UsageException
        || failure instanceof SettingsException
        || failure instanceof CheckException) {
      return usage(String.valueOf(failure.getMessage()));
    }
    if (failure instanceof OutOfMemoryError) {
      return fault(
          "eoslint ran out of memory. Give it more with EOSLINT_JAVA_OPTIONS=-Xmx2g, or lint fewer"
              + " folders at once.");
    }
    if (failure instanceof IOException) {
      return fault("The output cannot be written: " + failure.getMessage() + ".");
    }
    return fault("eoslint failed. Please report this fault with what follows.\n" + trace(failure));
  }

  private static String trace(Throwable failure) {
    return Stream.concat(
            Stream.of(failure.toString()),
            Arrays.stream(failure.getStackTrace())
                .limit(SHOWN_FRAMES)
                .map(frame -> "  at " + frame))
        .collect(Collectors.joining("\n"));
  }

  private int usage(String message) {
    err.println("error: " + Printable.lines(message));
    return ExitCode.USAGE.number();
  }

  private int fault(String message) {
    err.println("error: " + Printable.lines(message));
    return ExitCode.FAULT.number();
  }
}
