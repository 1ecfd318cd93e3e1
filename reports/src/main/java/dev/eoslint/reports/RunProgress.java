package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Keeps track of what a run works on and of where its time has gone, and words both for people.
 * Times differ between runs, so these texts belong in no report and no cache. Thread-safe.
 */
public final class RunProgress implements Progress {

  private static final Duration LONG_RUN = Duration.ofSeconds(30);
  private static final int NAMED_ENTRY_POINTS = 3;

  private final LongSupplier nanoTime;
  private final long start;

  /** The modules under way, the oldest first. */
  private final List<InModule> open = new ArrayList<>();

  private final Map<EntryPoint, Cost> costs = new LinkedHashMap<>();
  private int scheduled;
  private int analyzed;

  private record EntryPoint(String module, String name) {}

  private record Cost(EntryPoint entryPoint, Site declaration, Duration time) {
    Cost plus(Cost more) {
      return new Cost(entryPoint, declaration, time.plus(more.time));
    }

    String line() {
      return Printable.oneLine(
          "  %s s  %s%s (%s:%s)"
              .formatted(
                  time.toSeconds(),
                  entryPoint.name(),
                  entryPoint.module().isEmpty() ? "" : " in '" + entryPoint.module() + "'",
                  declaration.file(),
                  declaration.startLine()));
    }
  }

  /**
   * Creates the progress of a run that starts now, timed by a clock such as {@link
   * System#nanoTime}.
   */
  public RunProgress(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.start = nanoTime.getAsLong();
  }

  @Override
  public synchronized void modulesScheduled(int count) {
    scheduled += count;
  }

  @Override
  public synchronized Progress inModule(String folder) {
    InModule module = new InModule(folder);
    open.add(module);
    return module;
  }

  /** Returns how long the run has taken so far. */
  public Duration elapsed() {
    return since(start);
  }

  /**
   * Returns how far the run is, with the module and the entry point that it has been at longest.
   */
  public synchronized String status() {
    if (scheduled == 0) {
      return "reading files";
    }
    String count = analyzed + "/" + scheduled + " modules done";
    String place = open.isEmpty() ? "" : open.get(0).place();
    return place.isEmpty() ? count : Printable.oneLine(count + ", now " + place);
  }

  /**
   * Returns the lines that name the most expensive entry points of a long run and tell what can be
   * done about them; none for a short run.
   *
   * @param minimumSeverity the lowest severity that the run has looked for
   */
  public synchronized List<String> afterword(Severity minimumSeverity) {
    Duration elapsed = elapsed();
    if (elapsed.compareTo(LONG_RUN) <= 0 || costs.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "The analysis took %s s. These entry points took longest:".formatted(elapsed.toSeconds()));
    costs.values().stream()
        .sorted(Comparator.comparing(Cost::time).reversed())
        .limit(NAMED_ENTRY_POINTS)
        .forEach(cost -> lines.add(cost.line()));
    lines.add(
        "If one belongs to a tool, example or framework that needs no check, list its folder under 'exclude' in .eoslint.yml.");
    if (minimumSeverity == Severity.INFO) {
      lines.add("If you need no infos, set 'minimumSeverity: warning' there.");
    }
    return lines;
  }

  private Duration since(long begin) {
    return Duration.ofNanos(nanoTime.getAsLong() - begin);
  }

  /** The work on one module, whose searches run side by side. */
  private final class InModule implements Progress {

    private final String folder;
    private final List<String> running = new ArrayList<>();

    InModule(String folder) {
      this.folder = folder;
    }

    @Override
    public Activity begin(String name, Site declaration) {
      long begin = nanoTime.getAsLong();
      EntryPoint entryPoint = new EntryPoint(folder, name);
      synchronized (RunProgress.this) {
        running.add(name);
      }
      return () -> {
        synchronized (RunProgress.this) {
          running.remove(name);
          costs.merge(entryPoint, new Cost(entryPoint, declaration, since(begin)), Cost::plus);
        }
      };
    }

    @Override
    public void moduleAnalyzed() {
      synchronized (RunProgress.this) {
        open.remove(this);
        analyzed++;
      }
    }

    /** Returns the entry point and the last name of the folder, which keeps the line short. */
    String place() {
      List<String> parts = new ArrayList<>();
      if (!running.isEmpty()) {
        parts.add("at " + running.get(0));
      }
      if (!folder.isEmpty()) {
        parts.add("in '" + Folders.name(folder) + "'");
      }
      return String.join(" ", parts);
    }
  }
}
