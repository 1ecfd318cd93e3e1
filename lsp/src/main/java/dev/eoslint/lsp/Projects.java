package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.ProjectFolders;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The projects of the workspace. They live on the analysis thread. */
final class Projects {

  private final Backend backend;
  private final LastResults results;
  private final Consumer<Throwable> faults;
  private final Map<ProjectFolders, Project> byFolders =
      new TreeMap<>(
          Comparator.comparing(ProjectFolders::service).thenComparing(ProjectFolders::root));
  private final Map<Path, DiskState> polled = new HashMap<>();

  /** Takes {@code faults} to tell of a run that fails. Its project keeps the last analysis. */
  Projects(Backend backend, LastResults results, Consumer<Throwable> faults) {
    this.backend = backend;
    this.results = results;
    this.faults = faults;
  }

  /**
   * Analyzes the workspace as {@code snapshot} describes it, the most urgent findings first.
   *
   * @throws CancellationException if {@code cancelled} ends a run; no change is forgotten
   */
  void update(Snapshot snapshot, BooleanSupplier cancelled, Listener listener) {
    List<ProjectScope> scopes = ProjectScope.of(snapshot.folders(), snapshot.open().keySet());
    byFolders.keySet().retainAll(scopes.stream().map(ProjectScope::folders).toList());
    byFolders.values().forEach(project -> snapshot.changedOnDisk().forEach(project::changedOnDisk));
    choosePolled(scopes, snapshot);
    for (ProjectScope scope : scopes) {
      Project project =
          byFolders.computeIfAbsent(scope.folders(), folders -> new Project(backend, scope));
      guarded(
          project,
          () -> {
            project.prepare(scope, snapshot.open());
            if (project.restore(results)) {
              listener.found(known());
            }
          });
    }
    Optional<Pass.Partial> mainChecks = Pass.mainChecks(backend.linter().catalogue());
    if (mainChecks.isPresent()) {
      for (Project project : activeFirst(snapshot)) {
        snapshot
            .active()
            .flatMap(file -> Pass.Focus.of(file, project.findings().scope().root()))
            .ifPresent(focus -> run(project, mainChecks.get().on(focus), cancelled, listener));
        run(project, mainChecks.get(), cancelled, listener);
      }
      listener.checked(known());
    }
    activeFirst(snapshot).forEach(project -> run(project, Pass.Full.PASS, cancelled, listener));
    listener.checked(known());
  }

  /** Returns empty if the project is gone or the run is cancelled. */
  Optional<Recheck> recheck(
      Recheck.Request request, Map<Path, Revision> open, BooleanSupplier cancelled) {
    try {
      return Optional.ofNullable(byFolders.get(request.scope().folders()))
          .map(project -> project.recheck(request, open, cancelled));
    } catch (CancellationException superseded) {
      return Optional.empty();
    }
  }

  /** Returns empty if the project is gone. */
  Optional<InboxAddition> addInbox(ProjectScope scope, Path file) {
    return Optional.ofNullable(byFolders.get(scope.folders())).map(it -> it.addInbox(file));
  }

  private List<Project> activeFirst(Snapshot snapshot) {
    return byFolders.values().stream()
        .sorted(
            Comparator.comparingInt(project ->
                -snapshot.active().map(project.findings().scope()::depthAround).orElse(0)))
        .toList();
  }

  private void run(Project project, Pass pass, BooleanSupplier cancelled, Listener listener) {
    guarded(
        project,
        () -> {
          if (project.run(pass, cancelled)) {
            listener.found(known());
            if (pass.equals(Pass.Full.PASS)) {
              listener.completed(project.entry());
            }
          }
        });
  }

  private void guarded(Project project, Runnable step) {
    try {
      step.run();
    } catch (CancellationException superseded) {
      throw superseded;
    } catch (RuntimeException | VirtualMachineError | AssertionError | LinkageError fault) {
      project.reset();
      faults.accept(fault);
    }
  }

  private Analyses known() {
    return new Analyses(byFolders.values().stream().map(Project::findings).toList());
  }

  /** Returns the files that have changed since the last call, where the editor does not watch. */
  Set<Path> poll() {
    Set<Path> changed = new HashSet<>();
    polled.replaceAll((root, before) -> {
      DiskState now = DiskState.of(root);
      changed.addAll(now.changesSince(before));
      return now;
    });
    byFolders.values().forEach(project -> changed.addAll(project.pollPeers()));
    byFolders.values().forEach(project -> changed.addAll(project.pollBuildOutput()));
    return changed;
  }

  /** Editors watch only their folders, and the root of a project can lie above them. */
  private void choosePolled(List<ProjectScope> scopes, Snapshot snapshot) {
    List<Path> roots =
        scopes.stream()
            .filter(ProjectScope::coversAProject)
            .map(ProjectScope::root)
            .filter(root ->
                !snapshot.watched() || snapshot.folders().stream().noneMatch(root::startsWith))
            .toList();
    polled.keySet().retainAll(roots);
    roots.forEach(root -> polled.computeIfAbsent(root, DiskState::of));
  }

  /** Is told of each step of an update, on the analysis thread. */
  interface Listener {

    /** More is known. */
    void found(Analyses analyses);

    /** At least the main checks of every project are up to date. */
    void checked(Analyses analyses);

    /** The full pass of a project has ended. */
    void completed(LastResults.Entry entry);
  }

  /**
   * The workspace at one time.
   *
   * @param watched whether the editor reports the changes on disk in its folders
   * @param active the file that was opened or edited last
   * @param changedOnDisk the changes since the previous snapshot
   */
  record Snapshot(
      Set<Path> folders,
      boolean watched,
      Map<Path, Revision> open,
      Optional<Path> active,
      Set<Path> changedOnDisk) {}
}
