package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.AnalysisCache;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.lint.peer.PeerFiles;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.project.ProjectReader;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.SourceReader;
import dev.eoslint.analyzer.source.SourceRequest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lints one project again and again, as an editor does. Each result has the findings of a fresh
 * run, but only the modules that read a changed file are analyzed again. A request for fewer
 * findings can keep the verdicts of an earlier one, where a fresh run would not search.
 *
 * <p>A session notices changes of the request, including its buffers. It must be told of changes on
 * disk. It is thread-safe, and runs one request at a time.
 */
@Api
public final class LintSession {

  private final BiFunction<LintRequest, Predicate<Path>, LintRun> runs;
  private final Set<Path> changed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean resetWanted = new AtomicBoolean();
  private @Nullable Memory memory;
  private PeerFiles peers = PeerFiles.NONE;

  /** What the runs over one set of files, with one table of effects, share. */
  private record Memory(
      SourceRequest scope,
      List<DeclaredClient> clients,
      SourceReader sources,
      ProjectReader projects,
      AnalysisCache analysis) {

    static Memory of(SourceRequest scope, List<DeclaredClient> clients, AnalysisCache analysis) {
      SourceReader sources = new SourceReader(scope);
      return new Memory(scope, clients, sources, new ProjectReader(sources), analysis);
    }
  }

  LintSession(BiFunction<LintRequest, Predicate<Path>, LintRun> runs) {
    this.runs = runs;
  }

  /**
   * Lints like {@link Linter#lint(LintRequest)}.
   *
   * @param cancelled is asked between the steps of the run, from several threads
   * @throws CancellationException if it answers yes; the modules that were finished are kept
   */
  @Api
  public LintResult lint(LintRequest request, BooleanSupplier cancelled) {
    return lint(request, until(cancelled));
  }

  /**
   * Analyzes only the modules that the findings in some files depend on, so the findings of other
   * modules may be missing or wrong. Unlike a request with fewer inputs, it shares the files that
   * were read and parsed with the runs over the whole project. The result is not cut at the minimum
   * severity, as a comparison with a baseline needs it.
   */
  public LintResult lintAround(
      Predicate<Path> files, LintRequest request, BooleanSupplier cancelled) {
    return run(request, files, until(cancelled));
  }

  /**
   * Lints like {@link Linter#lint(LintRequest, Progress)}. It searches more than a check does,
   * because callers of the Java API read the verdicts of all pipelines from the result.
   */
  public synchronized LintResult lint(LintRequest request, Progress progress) {
    return lintUnfiltered(request.searchingForInfos(), progress)
        .withMinimumSeverity(request.settings().minimumSeverity());
  }

  /** Also returns the findings below the minimum severity that the run has met on its way. */
  public LintResult lintUnfiltered(LintRequest request, Progress progress) {
    return run(request, file -> true, progress);
  }

  private static Progress until(BooleanSupplier cancelled) {
    return new Progress() {
      @Override
      public boolean isCancelled() {
        return cancelled.getAsBoolean();
      }
    };
  }

  private synchronized LintResult run(
      LintRequest request, Predicate<Path> focus, Progress progress) {
    LintRun run = runs.apply(request, focus);
    peers = run.readPeers(peers);
    Memory current = memoryFor(run.scope(), request.settings().clients());
    return DeepStack.call(() -> {
      current.sources().update(request.buffers(), takeChanged());
      Project project =
          current
              .projects()
              .read(request.modules(), request.settings().libraries().mavenRepository());
      return run.redacted(run.result(project, current.sources(), current.analysis(), progress));
    });
  }

  /**
   * Records that a file or folder was created, changed or deleted on disk. The next run also finds
   * all other changes that sizes and modification times show.
   */
  @Api
  public void fileChanged(Path path) {
    changed.add(path.toAbsolutePath().normalize());
  }

  /** Makes the next run start from scratch. */
  @Api
  public void reset() {
    resetWanted.set(true);
  }

  /** Ends a session of one run, whose result would otherwise keep all syntax trees alive. */
  synchronized void close() {
    if (memory != null) {
      memory.sources().dropDerived();
    }
  }

  private Memory memoryFor(SourceRequest scope, List<DeclaredClient> clients) {
    if (resetWanted.getAndSet(false) || memory == null || !memory.clients().equals(clients)) {
      memory = Memory.of(scope, clients, new AnalysisCache());
    } else if (!memory.scope().equals(scope)) {
      // A copy of another revision has most modules in common with the project.
      memory = Memory.of(scope, clients, memory.analysis());
    }
    return memory;
  }

  private Set<Path> takeChanged() {
    Set<Path> taken = new HashSet<>(changed);
    changed.removeAll(taken);
    return taken;
  }
}
