package dev.eoslint.benchmarks.speed;

import dev.eoslint.benchmarks.ChildProcess;
import dev.eoslint.benchmarks.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the language server against a cold run of the command. */
@Command(
    name = "editing",
    description = "Measures the time from an edit to its diagnostics, and the server's heap.",
    mixinStandardHelpOptions = true)
public final class EditingCommand implements Callable<Integer> {

  private static final int WARM_UP_EDITS = 5;

  private final PrintWriter out;
  private final Random random = new Random(1);

  @Parameters(paramLabel = "TREE", description = "The project to edit. No file is written.")
  private Path tree = Path.of("");

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  @Option(names = "--files", description = "Files to edit of each kind. Default: 10.")
  private int files = 10;

  @Option(names = "--edits", description = "Edits of each file. Default: 2.")
  private int edits = 2;

  private enum Kind {
    KAFKA_JAVA("Java that names a Kafka package"),
    OTHER_JAVA("Other Java"),
    CONFIGURATION("Configuration that mentions Kafka");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  EditingCommand(PrintWriter out) {
    this.out = out;
  }

  /** Runs the program and ends the process: 0 when all was measured, whatever the figures are. */
  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    System.exit(new CommandLine(new EditingCommand(out)).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path root = tree.toRealPath();
    Map<Kind, List<Path>> candidates = candidates(root);
    double cold = coldRun(root);
    TextTable table =
        new TextTable(
            1, "Edited file", "Edits", "Median s", "Slowest s", "Cold / median", "Heap MiB");
    try (EditorClient editor = new EditorClient(eoslint, root)) {
      time(editor, candidates.values().iterator().next().get(0), WARM_UP_EDITS);
      out.printf(Locale.ROOT, "Cold run %.1f s; heap %.1f MiB at first%n", cold, editor.liveHeap());
      for (Map.Entry<Kind, List<Path>> kind : candidates.entrySet()) {
        List<Path> pool = kind.getValue();
        List<Double> seconds = new ArrayList<>();
        for (int index = 0; index < files; index++) {
          seconds.addAll(time(editor, pool.get(random.nextInt(pool.size())), edits));
        }
        double median = Statistics.median(seconds);
        table.row(
            kind.getKey().label,
            seconds.size(),
            number(median),
            number(Collections.max(seconds)),
            number(cold / median),
            number(editor.liveHeap()));
      }
    }
    out.print(table.render());
    out.flush();
    return 0;
  }

  private double coldRun(Path root) throws IOException, InterruptedException {
    List<String> command =
        List.of(eoslint.toString(), "--no-cache", "--fail-on", "never", root.toString());
    List<Double> seconds = new ArrayList<>();
    for (int round = 0; round < 3; round++) {
      seconds.add(ChildProcess.run(command, root, Duration.ofMinutes(10)).wall().toMillis() / 1e3);
    }
    return Statistics.median(seconds);
  }

  /** Each edit moves all lines of the file. The last one restores it, as closing would. */
  private static List<Double> time(EditorClient editor, Path file, int edits)
      throws IOException, InterruptedException {
    String text = text(file);
    editor.open(file, text);
    List<Double> seconds = new ArrayList<>();
    for (int blankLines = edits - 1; blankLines >= 0; blankLines--) {
      seconds.add(editor.edit(file, "\n".repeat(blankLines) + text));
    }
    editor.close(file);
    return seconds;
  }

  private static Map<Kind, List<Path>> candidates(Path root) throws IOException {
    Map<Kind, List<Path>> byKind = new EnumMap<>(Kind.class);
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        kindOf(file)
            .ifPresent(kind -> byKind.computeIfAbsent(kind, first -> new ArrayList<>()).add(file));
      }
    }
    if (byKind.isEmpty()) {
      throw new IllegalArgumentException("There is nothing to edit below src/main in " + root);
    }
    return byKind;
  }

  private static Optional<Kind> kindOf(Path file) throws IOException {
    String path = file.toUri().getPath();
    if (path.matches(".*/src/main/.*\\.java")) {
      return Optional.of(text(file).contains(".kafka.") ? Kind.KAFKA_JAVA : Kind.OTHER_JAVA);
    }
    return path.matches(".*/src/main/.*\\.(properties|ya?ml)") && text(file).contains("kafka")
        ? Optional.of(Kind.CONFIGURATION)
        : Optional.empty();
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
