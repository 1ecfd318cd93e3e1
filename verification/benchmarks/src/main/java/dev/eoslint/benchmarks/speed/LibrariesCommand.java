package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures a service without its jars, and with them on a cold and on a warm cache, in turn. */
@Command(
    name = "libraries",
    description = "Measures what reading the class path of a service costs.",
    mixinStandardHelpOptions = true)
public final class LibrariesCommand implements Callable<Integer> {

  /** What cannot be parsed ends eoslint with 3, which is no reason to measure nothing. */
  private static final Set<Integer> DONE = Set.of(0, 3);

  private final PrintWriter out;

  @Parameters(index = "0", paramLabel = "TREE", description = "A Spring Boot service.")
  private Path tree = Path.of("");

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The list of its jars, as for --classpath @FILE.")
  private Path jars = Path.of("");

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  @Option(names = "--rounds", description = "Rounds. Default: 5.")
  private int rounds = 5;

  LibrariesCommand(PrintWriter out) {
    this.out = out;
  }

  /** Runs the program and ends the process: 0 when all was measured, whatever the figures are. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    System.exit(new CommandLine(new LibrariesCommand(out)).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path root = tree.toRealPath();
    String classPath = "--classpath=@" + jars.toRealPath();
    Path cache = Files.createTempDirectory("eoslint-libraries");

    try {
      SpeedCommand.prepare(
          List.of("env", "EOSLINT_CACHE=" + cache, eoslint.toAbsolutePath().toString()), root, out);
      List<Competitor> competitors =
          List.of(
              new Competitor(SpeedReport.WITHOUT_JARS, check(cache), DONE),
              new Competitor(SpeedReport.COLD, check(cache, classPath), DONE),
              new Competitor(SpeedReport.WARM, check(cache, classPath), DONE));
      Map<String, Series> measured =
          Race.run(competitors, root, rounds, () -> empty(cache.resolve("libraries")));
      out.printf("== %s: %d Java files, %d rounds%n", tree, Copies.javaFiles(root), rounds);
      ChildProcess.run(check(cache, classPath, "--verbose"), root, Duration.ofMinutes(10))
          .errors()
          .lines()
          .filter(line -> line.matches("(Class path|Libraries read): .*"))
          .forEach(out::println);
      out.print(SpeedReport.libraries(measured));
      out.flush();
    } finally {
      Copies.delete(cache);
    }
    return 0;
  }

  private List<String> check(Path cache, String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "EOSLINT_CACHE=" + cache,
                eoslint.toAbsolutePath().toString(),
                "check",
                "--no-cache",
                "--fail-on=never"));
    command.addAll(List.of(options));
    return command;
  }

  private static void empty(Path folder) throws IOException {
    if (Files.exists(folder)) {
      Copies.delete(folder);
    }
  }
}
