package dev.eoslint.lsp;

import dev.eoslint.analyzer.baseline.BaselineException;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.fix.TextEdit;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.WatchedPaths;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the analysis of one root up to date. It lives on the analysis thread. */
final class Project {

  private final Linter linter;
  private final ProjectFolders folders;
  private final Path root;
  private final LintSession session;
  private final BuildOutput output;
  private ProjectSettings settings = ProjectSettings.DEFAULTS;
  private Map<Path, Revision> seen = Map.of();
  private DiskState peers;
  private boolean diskChanged;
  private @Nullable Analysis latest;

  Project(Linter linter, ProjectFolders folders) {
    this.linter = linter;
    this.folders = folders;
    this.root = folders.root();
    this.session = linter.openSession();
    this.output = new BuildOutput(root);
    this.peers = DiskState.ofPeers(root, settings.values());
  }

  Optional<Analysis> latest() {
    return Optional.ofNullable(latest);
  }

  /** Takes note of a file or folder that was created, changed or deleted, if it may be read. */
  void changedOnDisk(Path path) {
    if (path.startsWith(root) && mayMatter(path)) {
      session.fileChanged(path);
      diskChanged = true;
    }
  }

  /**
   * Takes note of the maps of peers that have changed since the last call or run, and returns them.
   */
  Set<Path> pollPeers() {
    DiskState before = peers;
    peers = DiskState.ofPeers(root, settings.values());
    Set<Path> changed = peers.changesSince(before);
    diskChanged |= !changed.isEmpty();
    return changed;
  }

  /** Takes note of what a build has written since the last call or run, and returns it. */
  Set<Path> pollBuildOutput() {
    Set<Path> changed = output.poll();
    changed.stream().filter(file -> !file.equals(root)).forEach(session::fileChanged);
    diskChanged |= !changed.isEmpty();
    return changed;
  }

  /** Drops what the session has kept, which cannot be trusted after a fault. */
  void reset() {
    session.reset();
  }

  /**
   * Runs again if anything has changed. The first run ignores {@code cancelled}, so that typing
   * cannot put off the first findings for ever.
   *
   * @throws java.util.concurrent.CancellationException if the run is cancelled
   */
  void update(ProjectScope scope, Map<Path, Revision> everythingOpen, BooleanSupplier cancelled) {
    Map<Path, Revision> open = new HashMap<>(everythingOpen);
    open.keySet().removeIf(file -> !file.startsWith(root));
    if ((latest == null || diskChanged) && scope.coversAProject()) {
      output.findModules(DiskState.of(root).files());
      diskChanged |= !pollBuildOutput().isEmpty();
    }
    if (!pollPeers().isEmpty()
        || latest == null
        || diskChanged
        || !open.equals(seen)
        || !scope.equals(latest.scope())) {
      latest = analyze(scope, open, latest == null ? () -> false : cancelled);
      seen = open;
      diskChanged = false;
    }
  }

  /** Returns the edit that applies all safe fixes to a file as {@code analysis} saw it. */
  Optional<TextEdit> fixAll(Analysis analysis, Path file) {
    Map<Path, String> buffers = buffersOf(analysis.revisions());
    Function<String, LintResult> lint =
        text -> {
          buffers.put(file, text);
          return check(analysis.scope(), buffers, () -> false, alreadyShown -> {});
        };
    return analysis.textOf(file).flatMap(text -> FixAll.in(text, analysis.result(), lint));
  }

  private Analysis analyze(
      ProjectScope scope, Map<Path, Revision> open, BooleanSupplier cancelled) {
    settings = settings.reload(folders, open, linter.catalogue());
    peers = DiskState.ofPeers(root, settings.values());
    Map<Path, Revision> revisions = new HashMap<>();
    open.forEach(
        (file, revision) ->
            revisions.put(
                file, isSettingsFile(file) ? revision : revision.document().toAnalyze(revision)));
    List<Notice> errors = new ArrayList<>(settings.errors());
    LintResult result = check(scope, buffersOf(revisions), cancelled, errors::add);
    return new Analysis(
        scope, settings.values(), result, Map.copyOf(revisions), List.copyOf(errors));
  }

  /** A baseline that cannot be read goes to {@code errors}, and accepts nothing. */
  private LintResult check(
      ProjectScope scope,
      Map<Path, String> buffers,
      BooleanSupplier cancelled,
      Consumer<Notice> errors) {
    LibrarySettings libraries =
        settings.values().libraries().withModuleClassPaths(output.classPaths());
    LintRequest request =
        new LintRequest(root, scope.inputs(), settings.values().withLibraries(libraries))
            .withHome(scope.home());
    Function<LintRequest, LintResult> lint =
        each -> session.lint(each.withBuffers(buffers), cancelled);
    try {
      return new Checker(linter, request).lintingWith(lint).run(Comparison.BASELINE);
    } catch (CheckException unusable) {
      if (!(unusable.getCause() instanceof BaselineException baseline)) {
        throw new IllegalStateException(unusable);
      }
      errors.accept(baseline.problem());
      return lint.apply(request);
    }
  }

  private static Map<Path, String> buffersOf(Map<Path, Revision> revisions) {
    Map<Path, String> buffers = new HashMap<>();
    revisions.forEach((file, revision) -> buffers.put(file, revision.text().content()));
    return buffers;
  }

  private boolean isSettingsFile(Path file) {
    return folders.upwards().contains(file.getParent())
        && SettingsFile.SPELLINGS.contains(FileNames.name(file));
  }

  /** A build writes thousands of files, and editors report a moved folder without its files. */
  private boolean mayMatter(Path path) {
    if (DiskState.bearsOnRuns(path)) {
      return !isSkipped(path) || wasRead(path);
    }
    return !isSkipped(path) && (Files.isDirectory(path) || (!Files.exists(path) && wasRead(path)));
  }

  private boolean isSkipped(Path path) {
    return Stream.iterate(path, each -> !each.equals(root), Path::getParent)
        .anyMatch(WatchedPaths::isSkipped);
  }

  private boolean wasRead(Path fileOrFolder) {
    return latest != null
        && latest.result().sources().files().stream()
            .anyMatch(file -> file.location().startsWith(fileOrFolder));
  }
}
