package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.ChildProcess;
import dev.eoslint.benchmarks.report.EoslintCommand;
import dev.eoslint.benchmarks.report.Launcher;
import dev.eoslint.benchmarks.speed.SpeedReport.Step;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures eoslint, the scan of bytes and PMD in turn, and eoslint on more and more files. */
@Command(
    name = "speed",
    description =
        "Measures how fast eoslint is, on a generated service and on a tree that is given.",
    mixinStandardHelpOptions = true)
public final class SpeedCommand implements Callable<Integer> {

  private static final int LEAST_ROUNDS = 5;
  private static final List<Integer> COPIES = List.of(1, 2, 4, 8);

  private final PrintWriter out;

  @Parameters(
      arity = "0..1",
      paramLabel = "TREE",
      description = "A large tree, which is measured, too, and is then copied.")
  private Optional<Path> tree = Optional.empty();

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  @Option(names = "--pmd", description = "The folder with PMD's libraries; without, no PMD.")
  private Optional<Path> pmd = Optional.empty();

  @Option(names = "--pmd-rule", description = "PMD's rule set.")
  private Optional<Path> pmdRule = Optional.empty();

  @Option(
      names = "--public",
      paramLabel = "FOLDER",
      description = "A folder with the listed public trees, each as owner+name, to measure too.")
  private Optional<Path> publicTrees = Optional.empty();

  @Option(
      names = "--gate",
      paramLabel = "FOLDER",
      description = "Only time the gate and PMD, once on each tree in this folder.")
  private Optional<Path> gated = Optional.empty();

  @Option(names = "--rounds", description = "Rounds, at least 5. Default: 5.")
  private int rounds = LEAST_ROUNDS;

  @Option(names = "--files", description = "Java files of the generated service. Default: 5000.")
  private int files = 5000;

  @Option(names = "--kafka-files", description = "Those that touch Kafka. Default: 10.")
  private int kafkaFiles = 10;

  @Option(names = "--no-service", description = "Leave the generated service out.")
  private boolean withoutService;

  @Option(names = "--no-copies", description = "Leave the copies of the tree out.")
  private boolean withoutCopies;

  SpeedCommand(PrintWriter out) {
    this.out = out;
  }

  /** Runs the program and ends the process: 0 when all was measured, whatever the figures are. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    System.exit(new CommandLine(new SpeedCommand(out)).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < LEAST_ROUNDS) {
      throw new IllegalArgumentException("Fewer than " + LEAST_ROUNDS + " rounds prove nothing.");
    }
    // Not below this project: its root would be the root of what is linted.
    Path work = Files.createTempDirectory("eoslint-speed");
    try {
      prepare(List.of(eoslint.toAbsolutePath().toString()), work, out);
      if (gated.isPresent()) {
        sweep(gated.get());
        return 0;
      }
      Path service = work.resolve("service");
      new ServiceGenerator(files, kafkaFiles).write(service);
      if (!withoutService) {
        race("Generated service", service);
      }
      if (tree.isPresent()) {
        race("Tree " + tree.get(), tree.get().toRealPath());
      }
      if (publicTrees.isPresent()) {
        racePublic(publicTrees.get(), work);
      }
      if (!withoutCopies) {
        grow(tree.isPresent() ? tree.get().toRealPath() : service, work.resolve("copies"));
      }
    } finally {
      Copies.delete(work);
    }
    return 0;
  }

  private void sweep(Path folder) throws IOException, InterruptedException {
    if (pmd.isEmpty() || pmdRule.isEmpty()) {
      throw new IllegalArgumentException("--gate needs PMD.");
    }
    // Not Launcher.uncached, which also does without the class-data archive that users have.
    Launcher launcher = Launcher.of(List.of(eoslint.toAbsolutePath().toString()));
    new GateSweep(
            new EoslintCommand(launcher, List.of("--no-cache"), Race.PATIENCE),
            Pmd.competitor(SpeedReport.PMD, pmd.get(), pmdRule.get(), "--no-cache"),
            out)
        .over(folder);
  }

  private void racePublic(Path folder, Path work) throws IOException, InterruptedException {
    Map<PublicTree, Map<String, Series>> measured = new LinkedHashMap<>();
    for (PublicTree listed : PublicTree.all()) {
      Optional<Path> checkout = listed.in(folder);
      if (checkout.isPresent()) {
        out.printf("Measuring %s%n", listed.repository());
        measured.put(
            listed, coldAndRepeated(checkout.get().toRealPath(), work.resolve(listed.commit())));
      } else {
        out.printf("%s%n", listed.howToGet());
      }
    }
    out.printf("%n== Public trees: median seconds of %d rounds%n", rounds);
    out.print(SpeedReport.publicTrees(measured));
    out.printf("%n== Cold runs that ask for less: seconds, and PMD / eoslint%n");
    out.print(SpeedReport.modes(measured));
    out.flush();
  }

  private Map<String, Series> coldAndRepeated(Path root, Path pmdCache)
      throws IOException, InterruptedException {
    // The race begins with an unmeasured run of the first program, which fills the result cache.
    List<Competitor> competitors =
        new ArrayList<>(
            List.of(
                eoslint(SpeedReport.REPEATED, "check", "--fail-on=never"),
                eoslint(),
                eoslint(SpeedReport.VERSION, "--version")));
    for (String options : SpeedReport.MODES) {
      competitors.add(eoslint(options, ("check --no-cache --fail-on=never " + options).split(" ")));
    }
    if (pmd.isPresent() && pmdRule.isPresent()) {
      Competitor cached =
          Pmd.competitor(SpeedReport.PMD_CACHED, pmd.get(), pmdRule.get(), "--cache=" + pmdCache);
      Race.warmUp(cached, root);
      competitors.add(Pmd.competitor(SpeedReport.PMD, pmd.get(), pmdRule.get(), "--no-cache"));
      competitors.add(cached);
    }
    return Race.run(competitors, root, rounds);
  }

  private void race(String title, Path root) throws IOException, InterruptedException {
    out.printf("%n== %s: %d Java files, %d rounds%n", title, Copies.javaFiles(root), rounds);
    Map<String, Series> measured = Race.run(competitors(), root, rounds);
    out.print(SpeedReport.race(measured));
    out.flush();
  }

  private void grow(Path source, Path copies) throws IOException, InterruptedException {
    out.printf("%n== eoslint on copies of one tree, %d rounds%n", rounds);
    List<Step> steps = new ArrayList<>();
    int present = 0;
    for (int count : COPIES) {
      for (; present < count; present++) {
        Copies.copy(source, copies.resolve("copy-" + present));
      }
      Series series =
          Race.run(List.of(eoslint()), copies, rounds)
              .getOrDefault(SpeedReport.EOSLINT, new Series());
      steps.add(new Step(count, Copies.javaFiles(copies), series));
    }
    out.print(SpeedReport.growth(steps));
    out.flush();
  }

  private List<Competitor> competitors() {
    List<Competitor> competitors = new ArrayList<>();
    competitors.add(
        new Competitor(
            SpeedReport.SCAN,
            List.of(
                Competitor.java(),
                "-Xshare:auto",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                ByteScan.class.getName()),
            Set.of(0)));
    competitors.add(eoslint());
    if (pmd.isPresent() && pmdRule.isPresent()) {
      competitors.add(Pmd.competitor(SpeedReport.PMD, pmd.get(), pmdRule.get(), "--no-cache"));
    }
    return competitors;
  }

  /** Makes the class-data archive. A launcher that cannot is measured without one. */
  static void prepare(List<String> launcher, Path folder, PrintWriter out)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(launcher);
    command.add("--prepare");
    ChildProcess.run(command, folder, Duration.ofMinutes(10))
        .errors()
        .lines()
        .forEach(out::println);
  }

  private Competitor eoslint() {
    return eoslint(SpeedReport.EOSLINT, "check", "--no-cache", "--fail-on=never");
  }

  /** What cannot be parsed ends eoslint with 3, which is no reason to measure nothing. */
  private Competitor eoslint(String name, String... arguments) {
    return new Competitor(
        name,
        Stream.concat(Stream.of(eoslint.toAbsolutePath().toString()), Stream.of(arguments))
            .toList(),
        Set.of(0, 3));
  }
}
