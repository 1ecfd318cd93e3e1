package dev.eoslint.lsp;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects changes on the main loop, and decides when the analysis thread runs. */
final class Workspace implements AutoCloseable {

  /** Longer than the pause between two keys, shorter than a glance at the result. */
  private static final Duration DEBOUNCE = Duration.ofMillis(200);

  private static final Duration MINIMUM_POLL_PAUSE = Duration.ofSeconds(1);

  /** Keeps polling a large tree below 2% of a core. */
  private static final int PAUSE_PER_POLL_TIME = 50;

  private final Runnable checkpoint;
  private final TaskThread loop;
  private final TaskThread analysis;
  private final Projects projects;
  private final LastResults results;
  private final Documents documents;
  private final ProgressIndicator progress;
  private final Consumer<Analyses> listener;

  private final Set<Path> folders = new HashSet<>();
  private final Set<Path> changedOnDisk = new HashSet<>();
  private final List<Runnable> awaitingChecks = new ArrayList<>();
  private final List<Runnable> awaitingEnd = new ArrayList<>();
  private Analyses latest = Analyses.NONE;
  private Optional<Path> active = Optional.empty();
  private boolean watched;
  private TaskThread.@Nullable Timer timer;
  private @Nullable Run running;

  /** Whether another run is needed, if only to learn that a change does not matter. */
  private boolean due;

  /** Whether the main checks in {@link #latest} lack a change that is known to matter. */
  private boolean stale = true;

  /** Is set and replaced at each change that matters. */
  private AtomicBoolean superseded = new AtomicBoolean();

  /** Takes {@code listener} to call on the main loop when findings have changed or moved. */
  Workspace(
      Backend backend,
      TaskThread loop,
      Documents documents,
      ProgressIndicator progress,
      Consumer<Analyses> listener,
      Consumer<Throwable> faults) {
    this.checkpoint = backend.checkpoint();
    this.loop = loop;
    this.analysis = new TaskThread("eoslint-analysis", faults);
    this.results = new LastResults(backend.cache(), faults);
    this.projects = new Projects(backend, results, faults);
    this.documents = documents;
    this.progress = progress;
    this.listener = listener;
  }

  /** Returns the results of the last run, which may be outdated. */
  Analyses latest() {
    return latest;
  }

  /**
   * Runs {@code task} as soon as the main checks are up to date, with no wait for a pause in
   * typing.
   */
  void whenChecked(Runnable task) {
    if (stale) {
      awaitingChecks.add(task);
      stopTimer();
      startIfDue();
    } else {
      task.run();
    }
  }

  /** Runs {@code task} as soon as nothing is left to analyze. */
  void whenIdle(Runnable task) {
    if (due || running != null) {
      awaitingEnd.add(task);
    } else {
      task.run();
    }
  }

  /** Goes before the run under way, which starts again afterward with the modules that it lacks. */
  CompletableFuture<Optional<Recheck>> recheck(Recheck.Request request) {
    if (running != null) {
      running.cancelled = true;
      schedule();
    }
    Map<Path, Revision> open = documents.revisions();
    BooleanSupplier cancelled = superseded::get;
    return CompletableFuture.supplyAsync(
        () -> projects.recheck(request, open, cancelled), analysis::run);
  }

  /** Goes after the run under way. */
  CompletableFuture<InboxAddition> addInbox(Path file) {
    Optional<ProjectScope> scope = latest.of(file).map(Findings::scope);
    return CompletableFuture.supplyAsync(
        () -> scope.flatMap(it -> projects.addInbox(it, file)).orElse(InboxAddition.OUTSIDE),
        analysis::run);
  }

  void changeFolders(Collection<Path> added, Collection<Path> removed) {
    folders.removeAll(removed);
    folders.addAll(added);
    invalidate();
  }

  /** Starts looking for changes on disk, for as long as the workspace is open. */
  void startPolling() {
    analysis.runAfter(MINIMUM_POLL_PAUSE, this::poll);
  }

  /** Stops polling the workspace folders, after one more look for what the editor has missed. */
  void relyOnWatchers() {
    analysis.run(() -> {
      Set<Path> missed = projects.poll();
      loop.run(() -> {
        watched = true;
        changedOnDisk(missed);
      });
    });
  }

  /** A build or a save must not cancel a run, since neither changes a text that it reads. */
  void changedOnDisk(Collection<Path> paths) {
    changedOnDisk.addAll(paths);
    changed(
        paths.stream().anyMatch(path -> documents.at(path).isEmpty() && latest.mayHaveRead(path)));
  }

  void opened(Path file) {
    active = Optional.of(file);
    changed(documents.at(file).flatMap(Document::fromDisk).isEmpty() || latest.of(file).isEmpty());
  }

  /** Takes the last text of the document. */
  void closed(Path file, Revision last) {
    changedOnDisk.add(file);
    changed(!last.isSavedAt(file));
  }

  /** Gives up the run under way, and waits for a pause in typing. */
  void edited(Path file) {
    active = Optional.of(file);
    stopTimer();
    invalidate();
  }

  /** Shows the findings at their new places after an edit that cannot change them. */
  void moved() {
    if (!stale) {
      listener.accept(latest);
    }
  }

  @Override
  public void close() {
    cancel();
    analysis.close();
    results.close();
  }

  private void changed(boolean matters) {
    if (matters) {
      invalidate();
    } else {
      schedule();
    }
  }

  private void invalidate() {
    stale = true;
    cancel();
    schedule();
  }

  private void cancel() {
    superseded.set(true);
    superseded = new AtomicBoolean();
    if (running != null) {
      running.cancelled = true;
    }
  }

  private void schedule() {
    due = true;
    if (timer == null) {
      timer =
          loop.runAfter(
              DEBOUNCE,
              () -> {
                timer = null;
                startIfDue();
              });
    }
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void startIfDue() {
    if (!due || timer != null || running != null) {
      return;
    }
    Projects.Snapshot snapshot =
        new Projects.Snapshot(
            Set.copyOf(folders), watched, documents.revisions(), active, Set.copyOf(changedOnDisk));
    changedOnDisk.clear();
    due = false;
    Run run = new Run();
    running = run;
    analysis.run(() -> run.update(snapshot));
  }

  private static void drain(List<Runnable> waiting, Consumer<Runnable> next) {
    List<Runnable> tasks = List.copyOf(waiting);
    waiting.clear();
    tasks.forEach(next);
  }

  /** The passes over one snapshot. It brings their results to the main loop. */
  private final class Run implements Projects.Listener {

    private final Runnable endProgress = progress.start();
    private volatile boolean cancelled;

    void update(Projects.Snapshot snapshot) {
      try {
        projects.update(snapshot, this::isCancelled, this);
      } catch (CancellationException expected) {
        // Whatever cancelled the run has scheduled the next one.
      } finally {
        loop.run(this::finish);
      }
    }

    /** An outdated result would only flicker, but it is better than none. */
    @Override
    public void found(Analyses analyses) {
      loop.run(() -> {
        boolean first = latest.all().isEmpty();
        latest = analyses;
        if (first || !cancelled) {
          listener.accept(analyses);
        }
      });
    }

    @Override
    public void checked(Analyses analyses) {
      found(analyses);
      loop.run(this::releaseRequests);
    }

    @Override
    public void completed(LastResults.Entry entry) {
      loop.run(() -> {
        if (!cancelled) {
          results.store(entry, documents);
        }
      });
    }

    private boolean isCancelled() {
      checkpoint.run();
      return cancelled;
    }

    private void releaseRequests() {
      if (!cancelled) {
        stale = false;
        drain(awaitingChecks, Runnable::run);
      }
    }

    private void finish() {
      running = null;
      endProgress.run();
      // After a fault, requests are still waiting.
      releaseRequests();
      startIfDue();
      drain(awaitingEnd, Workspace.this::whenIdle);
    }
  }

  private void poll() {
    long start = System.nanoTime();
    Set<Path> changed = projects.poll();
    if (!changed.isEmpty()) {
      loop.run(() -> changedOnDisk(changed));
    }
    Duration pause = Duration.ofNanos(System.nanoTime() - start).multipliedBy(PAUSE_PER_POLL_TIME);
    analysis.runAfter(pause.plus(MINIMUM_POLL_PAUSE), this::poll);
  }
}
