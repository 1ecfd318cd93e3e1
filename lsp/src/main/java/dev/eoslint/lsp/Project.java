package dev.eoslint.lsp;

import dev.eoslint.analyzer.baseline.BaselineException;
import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.WatchedPaths;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps the analysis of one root up to date. It lives on the analysis thread. */
final class Project {

  private final Linter linter;
  private final Optional<Path> mavenRepository;
  private final ProjectFolders folders;
  private final Path root;
  private final LintSession session;
  private final BuildOutput output;
  private final ReadInputs inputs = new ReadInputs();
  private final Set<Pass> done = new HashSet<>();
  private final Set<Path> written = new HashSet<>();
  private ProjectSettings settings = ProjectSettings.DEFAULTS;
  private Map<Path, Revision> seen = Map.of();
  private DiskState peers;
  private boolean diskChanged = true;
  private ProjectScope scope;
  private Findings findings;

  Project(Backend backend, ProjectScope scope) {
    this.linter = backend.linter();
    this.mavenRepository = backend.mavenRepository();
    this.scope = scope;
    this.findings = new Findings(scope, List.of(), List.of());
    this.folders = scope.folders();
    this.root = folders.root();
    this.session = linter.openSession();
    this.output = new BuildOutput(root);
    this.peers = DiskState.ofPeers(root, settings.values());
  }

  Findings findings() {
    return findings;
  }

  /** Takes note of a file or folder that was created, changed or deleted, if it may be read. */
  void changedOnDisk(Path path) {
    if (path.startsWith(root) && mayMatter(path)) {
      session.fileChanged(path);
      written.add(path);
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

  /** Takes in the state of the workspace. If anything has changed, all passes are due again. */
  void prepare(ProjectScope now, Map<Path, Revision> everythingOpen) {
    Map<Path, Revision> open = now.within(everythingOpen);
    open.replaceAll(this::toAnalyze);
    written.clear();
    if (diskChanged && now.coversAProject()) {
      output.findModules(DiskState.of(root).files());
      diskChanged |= !pollBuildOutput().isEmpty();
    }
    if (!pollPeers().isEmpty() || diskChanged || !open.equals(seen) || !now.equals(scope)) {
      done.clear();
      settings = inputs.noting(() -> settings.reload(folders, open, linter.catalogue()));
      peers = DiskState.ofPeers(root, settings.values());
      scope = now;
      seen = Map.copyOf(open);
      diskChanged = false;
    }
  }

  /** Starts from the result of an earlier server, and returns whether that has any diagnostics. */
  boolean restore(LastResults results) {
    if (!findings.passes().isEmpty()) {
      return false;
    }
    findings = new Findings(scope, results.find(key(), seen), List.of());
    return !findings.restored().isEmpty();
  }

  /** Returns the newest pass as the result cache wants it. */
  LastResults.Entry entry() {
    return new LastResults.Entry(
        key(), inputs.with(seen.keySet()), findings.newest().orElseThrow());
  }

  /**
   * Runs a pass if it is due, and returns whether it has given findings. The first one ignores
   * {@code cancelled}, so that typing cannot put off the first findings for ever.
   *
   * @throws java.util.concurrent.CancellationException if the run is cancelled
   */
  boolean run(Pass pass, BooleanSupplier cancelled) {
    if (done.contains(pass) || (pass.isFocused() && !done.isEmpty())) {
      return false;
    }
    Analysis analysis = analyze(pass, seen, findings.passes().isEmpty() ? () -> false : cancelled);
    done.add(pass);
    // A test, for one, belongs to no application. The module's findings must not go because of it.
    if (pass.isFocused()
        && analysis.result().sources().files().stream()
            .noneMatch(file -> pass.analyzes(file.location()))) {
      return false;
    }
    findings = findings.with(analysis);
    return true;
  }

  Recheck recheck(
      Recheck.Request request, Map<Path, Revision> everythingOpen, BooleanSupplier cancelled) {
    Map<Path, Revision> open = scope.within(everythingOpen);
    open.replaceAll(
        (file, now) -> now.syntaxError().isEmpty() ? now : seen.getOrDefault(file, now));
    Pass pass = new Pass.Partial(request.rules(), Severity.INFO, Optional.empty());
    Analysis analysis = analyze(pass, open, cancelled);
    Map<Path, String> buffers = buffersOf(open);
    Function<String, LintResult> lint =
        text -> {
          buffers.put(request.file(), text);
          return check(pass, buffers, cancelled, alreadyShown -> {});
        };
    return new Recheck(
        analysis,
        analysis
            .textOf(request.file())
            .filter(text -> request.fixAll())
            .flatMap(text -> inputs.noting(() -> FixAll.in(text, analysis.result(), lint))));
  }

  InboxAddition addInbox(Path file) {
    return InboxAddition.make(
        linter, requestFor(Pass.Full.PASS).withBuffers(buffersOf(seen)), file);
  }

  private LastResults.Key key() {
    return new LastResults.Key(scope, output.classPaths());
  }

  /** A save brings the line numbers in messages up to date. */
  private Revision toAnalyze(Path file, Revision latest) {
    boolean exact =
        written.contains(file)
            && (!done.contains(Pass.Full.PASS)
                || findings.newest().orElseThrow().citesLineOf(file));
    return isSettingsFile(file) ? latest : latest.document().toAnalyze(latest, exact);
  }

  private Analysis analyze(Pass pass, Map<Path, Revision> open, BooleanSupplier cancelled) {
    List<Notice> errors = new ArrayList<>(settings.errors());
    LintResult result = inputs.noting(() -> check(pass, buffersOf(open), cancelled, errors::add));
    return new Analysis(
        scope, pass, settings.values(), result, Map.copyOf(open), List.copyOf(errors));
  }

  /** A baseline that cannot be read goes to {@code errors}, and accepts nothing. */
  private LintResult check(
      Pass pass, Map<Path, String> buffers, BooleanSupplier cancelled, Consumer<Notice> errors) {
    LintRequest request = requestFor(pass);
    Function<LintRequest, LintResult> lint =
        each -> session.lintAround(pass::analyzes, each.withBuffers(buffers), cancelled);
    try {
      return new Checker(linter, request).lintingWith(lint).run(Comparison.BASELINE);
    } catch (CheckException unusable) {
      if (!(unusable.getCause() instanceof BaselineException baseline)) {
        throw new IllegalStateException(unusable);
      }
      errors.accept(baseline.problem());
      return lint.apply(request).withMinimumSeverity(request.settings().minimumSeverity());
    }
  }

  private LintRequest requestFor(Pass pass) {
    LibrarySettings libraries = settings.values().libraries();
    libraries = mavenRepository.map(libraries::withMavenRepository).orElse(libraries);
    LintSettings narrowed =
        pass.narrow(settings.values().withLibraries(libraries), linter.catalogue());
    return new LintRequest(root, scope.inputs(), narrowed).withHome(scope.home());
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
      return !isSkipped(path) || findings.wasRead(path);
    }
    return !isSkipped(path)
        && (Files.isDirectory(path) || (!Files.exists(path) && findings.wasRead(path)));
  }

  private boolean isSkipped(Path path) {
    return Stream.iterate(path, each -> !each.equals(root), Path::getParent)
        .anyMatch(WatchedPaths::isSkipped);
  }
}
