package dev.eoslint.benchmarks.speed;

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
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures the language server against a cold run of PMD. */
@Command(
    name = "editing",
    description = "Measures how long an editor waits for the language server, beside PMD.",
    mixinStandardHelpOptions = true)
public final class EditingCommand implements Callable<Integer> {

  /** Lets the full pass get well under way before it is cancelled. */
  private static final Duration HEAD_START = Duration.ofMillis(300);

  private final PrintWriter out;
  private final Map<Wait, List<Double>> seconds = new EnumMap<>(Wait.class);

  @Parameters(paramLabel = "TREE", description = "The project to edit. No file is written.")
  private Path tree = Path.of("");

  @Option(names = "--eoslint", required = true, description = "The launcher of eoslint.")
  private Path eoslint = Path.of("");

  @SuppressWarnings("unused") // Scripts written against the release may still pass it.
  @Option(names = "--files", description = "Has no effect. For more samples, use --edits.")
  private int files;

  @Option(names = "--pmd", required = true, description = "The folder with PMD's libraries.")
  private Path pmd = Path.of("");

  @Option(names = "--pmd-rule", required = true, description = "PMD's rule set.")
  private Path pmdRule = Path.of("");

  @Option(names = "--rounds", description = "Cold starts of PMD and the server. Default: 3.")
  private int rounds = 3;

  @Option(names = "--edits", description = "Edits of each kind. Default: 5.")
  private int edits = 5;

  private enum Wait {
    OPEN("Open to the four checks"),
    FULL("Open to all findings"),
    LISTENER("Listener to the four checks"),
    SETTING("Setting to the four checks"),
    COMMENT("Comment"),
    CANCELLATION("Cancellation"),
    SAVE("Save right after an edit"),
    RESTART("Restart to the last result");

    private final String label;

    Wait(String label) {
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

    EditedFile listener = EditedFile.listenerIn(root);
    EditedFile settings = EditedFile.settingsOf(listener);
    out.printf(
        "Editing %s and %s%n", root.relativize(listener.path()), root.relativize(settings.path()));
    Competitor rival = Pmd.competitor(SpeedReport.PMD, pmd, pmdRule, "--no-cache");
    double cold = Race.run(List.of(rival), root, rounds).values().iterator().next().median();
    Path scratch = Files.createTempDirectory("eoslint-editing");
    try {
      for (int round = 0; round < rounds; round++) {
        openAndCancel(root, scratch.resolve("round-" + round), listener);
      }
      openAndEdit(root, scratch, listener, settings);
      for (int round = 0; round < rounds; round++) {
        restart(root, scratch, listener);
      }
    } finally {
      Copies.delete(scratch);
    }
    TextTable table = new TextTable(1, "Wait", "Samples", "Median s", "Slowest s", "Median / PMD");
    seconds.forEach((wait, samples) ->
        table.row(
            wait.label,
            samples.size(),
            number(Statistics.median(samples)),
            number(Collections.max(samples)),
            number(Statistics.median(samples) / cold)));
    out.printf("PMD, cold: %s s%n%s", number(cold), table.render());
    return 0;
  }

  private void openAndCancel(Path root, Path cache, EditedFile listener)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    try (EditorClient editor = new EditorClient(eoslint, root, cache)) {
      editor.open(listener.path(), listener.text());
      editor.awaitAnswer();
      note(Wait.OPEN, start);
      Thread.sleep(HEAD_START.toMillis());
      if (editor.isInFirstRun()) {
        start = System.nanoTime();
        editor.edit(listener.path(), listener.changed(0));
        editor.awaitEndOfFirstRun();
        note(Wait.CANCELLATION, start);
      }
    }
  }

  /** As in real typing, each edit meets the full pass of the one before. */
  private void openAndEdit(Path root, Path cache, EditedFile listener, EditedFile settings)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    try (EditorClient editor = new EditorClient(eoslint, root, cache)) {
      editor.open(settings.path(), settings.text());
      editor.open(listener.path(), listener.text());
      editor.awaitIdle();
      note(Wait.FULL, start);
      out.printf(
          Locale.ROOT,
          "First run: %.1f CPU s, live heap %.0f MiB%n",
          editor.cpuSeconds(),
          editor.liveHeap());
      for (int edit = 1; edit <= edits; edit++) {
        time(Wait.COMMENT, editor, listener, "// A comment.\n".repeat(edit) + listener.text());
      }
      for (int edit = 1; edit <= edits; edit++) {
        time(Wait.LISTENER, editor, listener, listener.changed(edit));
        time(Wait.SETTING, editor, settings, settings.changed(edit));
      }
      out.printf(
          Locale.ROOT,
          "With the edits: %.1f CPU s, live heap %.0f MiB%n",
          editor.cpuSeconds(),
          editor.liveHeap());
      for (int edit = 1; edit <= edits; edit++) {
        start = System.nanoTime();
        editor.edit(listener.path(), listener.changed(edits + edit));
        editor.fixOnSave(listener.path());
        note(Wait.SAVE, start);
      }
    }
  }

  private void restart(Path root, Path cache, EditedFile listener)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    try (EditorClient editor = new EditorClient(eoslint, root, cache)) {
      editor.open(listener.path(), listener.text());
      editor.awaitAnyDiagnostics();
      note(Wait.RESTART, start);
    }
  }

  private void time(Wait wait, EditorClient editor, EditedFile file, String text)
      throws InterruptedException {
    long start = System.nanoTime();
    editor.edit(file.path(), text);
    editor.awaitAnswer();
    note(wait, start);
  }

  private void note(Wait wait, long start) {
    seconds
        .computeIfAbsent(wait, first -> new ArrayList<>())
        .add((System.nanoTime() - start) / 1e9);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.3f", value);
  }
}
