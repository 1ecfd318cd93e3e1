package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.speed.Copies;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs two builds on the same trees, and tells what differs. */
@Command(
    name = "compare",
    description = "Compares the findings, gaps, verdicts and CPU time of two builds of eoslint.",
    footer = "Exit codes: 0 if the results are the same, 1 if they differ, 2 for trouble.",
    exitCodeOnExecutionException = 2,
    mixinStandardHelpOptions = true)
public final class CompareCommand implements Callable<Integer> {
  private static final int CASES_PER_NOTICE = 100;

  private final PrintWriter out;
  private final PrintWriter err;
  private final Comparison comparison = new Comparison();
  private final CpuTimes times = new CpuTimes();

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description = "A jar, a Git revision, or the folder of a working tree, such as '.'.")
  private String before = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "The same for the other build.")
  private String after = "";

  @Parameters(
      index = "2..*",
      arity = "1..*",
      paramLabel = "FOLDER",
      description = "Holds cases (folders with an EXPECT file) or repositories.")
  private List<Path> folders = List.of();

  @Option(names = "--home", required = true, hidden = true)
  private Path home = Path.of("");

  @Option(
      names = "--keep",
      paramLabel = "FOLDER",
      defaultValue = "${env:XDG_CACHE_HOME:-${sys:user.home}/.cache}/eoslint-compare",
      description = "Where jars and results are kept. Default: ${DEFAULT-VALUE}.")
  private Path kept = Path.of("");

  @Option(names = "--all", description = "Also list what is only reworded, renamed or moved.")
  private boolean all;

  @Option(names = "--no-times", description = "Leave out the times, which differ with each run.")
  private boolean withoutTimes;

  @CommandLine.Mixin private RunOptions options = new RunOptions();

  CompareCommand(PrintWriter out, PrintWriter err) {
    this.out = out;
    this.err = err;
  }

  /** Runs the program and ends the process. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    // A run that hangs would outlive this process.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    System.exit(new CommandLine(new CompareCommand(out, err)).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (options.timeout < 1) {
      err.println("error: --timeout must be at least 1.");
      return 2;
    }
    Path scratch = Files.createTempDirectory("eoslint-compare");
    try {
      compareAll(trees(), scratch);
    } catch (IOException trouble) {
      err.println("error: " + explain(trouble));
      return 2;
    } finally {
      Copies.delete(scratch);
    }
    out.print(comparison.render(all) + (withoutTimes ? "" : times.render()));
    out.flush();
    return comparison.exitCode();
  }

  private List<Tree> trees() throws IOException {
    TreeSearch search = new TreeSearch(folders);
    if (!search.leftOut().isEmpty()) {
      err.println("note: No case or repository is in " + String.join(", ", search.leftOut()) + ".");
    }
    return search.trees();
  }

  private void compareAll(List<Tree> trees, Path scratch) throws IOException, InterruptedException {
    Builds builds = new Builds(home, kept.resolve("jars"), err);
    // Copies, since a build may replace a jar while the comparison runs.
    Path oldJar = Files.copy(builds.jarOf(before), scratch.resolve("old.jar"));
    Path newJar = Files.copy(builds.jarOf(after), scratch.resolve("new.jar"));
    try (Worker oldWorker = worker(oldJar, "OLD");
        Worker newWorker = worker(newJar, "NEW")) {
      Side oldSide = side(oldJar, oldWorker);
      Side newSide = side(newJar, newWorker);
      for (int i = 0; i < trees.size(); i++) {
        Tree tree = trees.get(i);
        if (!tree.isCase() || i % CASES_PER_NOTICE == 0) {
          err.println((i + 1) + " of " + trees.size() + ": " + tree.name());
        }
        compare(tree, oldSide, newSide, Files.createDirectory(scratch.resolve("tree-" + i)));
      }
    }
  }

  private void compare(Tree tree, Side oldSide, Side newSide, Path scratch)
      throws IOException, InterruptedException {
    try {
      String digest = tree.digest();
      Checkout isolated = tree.isolated(scratch);
      Result oldResult = oldSide.run(tree, digest, isolated);
      Result newResult = newSide.run(tree, digest, isolated);
      comparison.add(tree, oldResult, newResult);
      times.add(tree, oldResult, newResult);
    } catch (IOException | InvalidPathException trouble) {
      comparison.add(tree, List.of(new Change(Section.NO_REPORT, explain(trouble))));
    } finally {
      Copies.delete(scratch);
    }
  }

  private Worker worker(Path jar, String name) throws IOException {
    return new Worker(
        script(),
        jar,
        () ->
            err.println(
                "note: The JVM of "
                    + name
                    + " has ended, so a new process runs the case. If that repeats, WorkerMain does not fit this jar."));
  }

  private Side side(Path jar, Worker worker) throws IOException {
    Path results = Files.createDirectories(kept.resolve("results").resolve(script().digest(jar)));
    return new Side(Launcher.of(script().command(jar)), worker, results, options);
  }

  private LaunchScript script() {
    return new LaunchScript(home.toAbsolutePath().resolve("cli/src/main/dist"));
  }

  /** The message of a subclass is often just a path. */
  private static String explain(Exception trouble) {
    return trouble.getClass() == IOException.class
        ? String.valueOf(trouble.getMessage())
        : trouble.toString();
  }
}
