package dev.eoslint.lsp;

import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.lint.Linter;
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

  private final Linter linter;
  private final Consumer<Throwable> faults;
  private final Map<ProjectFolders, Project> byFolders =
      new TreeMap<>(
          Comparator.comparing(ProjectFolders::service).thenComparing(ProjectFolders::root));
  private final Map<Path, DiskState> polled = new HashMap<>();

  /** Takes {@code faults} to tell of a run that fails. Its project keeps the last analysis. */
  Projects(Linter linter, Consumer<Throwable> faults) {
    this.linter = linter;
    this.faults = faults;
  }

  /**
   * Returns the analyses of the workspace as {@code snapshot} describes it.
   *
   * @throws CancellationException if {@code cancelled} ends a run; no change is forgotten
   */
  Analyses update(Snapshot snapshot, BooleanSupplier cancelled) {
    List<ProjectScope> scopes = ProjectScope.of(snapshot.folders(), snapshot.open().keySet());
    byFolders.keySet().retainAll(scopes.stream().map(ProjectScope::folders).toList());
    byFolders.values().forEach(project -> snapshot.changedOnDisk().forEach(project::changedOnDisk));
    choosePolled(scopes, snapshot);
    for (ProjectScope scope : scopes) {
      Project project =
          byFolders.computeIfAbsent(scope.folders(), folders -> new Project(linter, folders));
      try {
        project.update(scope, snapshot.open(), cancelled);
      } catch (CancellationException superseded) {
        throw superseded;
      } catch (RuntimeException | VirtualMachineError | AssertionError | LinkageError fault) {
        project.reset();
        faults.accept(fault);
      }
    }
    return new Analyses(
        byFolders.values().stream().flatMap(each -> each.latest().stream()).toList());
  }

  Optional<TextEdit> fixAll(Analysis analysis, Path file) {
    return Optional.ofNullable(byFolders.get(analysis.scope().folders()))
        .flatMap(project -> project.fixAll(analysis, file));
  }

  /** Returns the files that have changed since the last call, where the editor does not watch. */
  Set<Path> poll() {
    Set<Path> changed = new HashSet<>();
    polled.replaceAll(
        (root, before) -> {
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
            .filter(
                root ->
                    !snapshot.watched() || snapshot.folders().stream().noneMatch(root::startsWith))
            .toList();
    polled.keySet().retainAll(roots);
    roots.forEach(root -> polled.computeIfAbsent(root, DiskState::of));
  }

  /**
   * The workspace at one time.
   *
   * @param watched whether the editor reports the changes on disk in its folders
   * @param changedOnDisk the changes since the previous snapshot
   */
  record Snapshot(
      Set<Path> folders, boolean watched, Map<Path, Revision> open, Set<Path> changedOnDisk) {}
}
