package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.BaselineException;
import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.git.MergeBase;
import dev.eoslint.analyzer.lint.KnownFindings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.ActionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lints a project, and compares its findings with its baseline and its history. */
public final class Checker {

  private final Linter linter;
  private final LintRequest request;
  private final Predicate<Path> reported;
  private final Progress progress;
  private final Optional<Function<LintRequest, LintResult>> delegate;
  private final boolean comparesVerdicts;
  private final BaselineFile baseline;

  /** Creates a checker for all inputs of the request. */
  public Checker(Linter linter, LintRequest request) {
    this(linter, request, file -> true, Progress.NONE, Optional.empty(), true);
  }

  private Checker(
      Linter linter,
      LintRequest request,
      Predicate<Path> reported,
      Progress progress,
      Optional<Function<LintRequest, LintResult>> delegate,
      boolean comparesVerdicts) {
    this.linter = linter;
    this.request = request;
    this.reported = reported;
    this.progress = progress;
    this.delegate = delegate;
    this.comparesVerdicts = comparesVerdicts;
    this.baseline =
        new BaselineFile(request.root().normalize(), request.folders().baselineFolder());
  }

  /**
   * Returns a checker for a caller that reports only some files, as a partial build does. No
   * baseline entry is added, dropped or called stale for the others.
   */
  public Checker restrictedTo(Predicate<Path> files) {
    return new Checker(linter, request, files, progress, delegate, comparesVerdicts);
  }

  /** Returns a checker that reports its progress. */
  public Checker withProgress(Progress listener) {
    return new Checker(linter, request, reported, listener, delegate, comparesVerdicts);
  }

  /** Returns a checker that has {@code other}, such as a session, lint the project as it is now. */
  public Checker lintingWith(Function<LintRequest, LintResult> other) {
    return new Checker(linter, request, reported, progress, Optional.of(other), comparesVerdicts);
  }

  /**
   * Returns a checker that is told whether the caller will ask for the weakened guarantees. If not,
   * the merge base is analyzed only as deeply as the open findings need. They can still be asked
   * for, at the cost of another run.
   */
  public Checker comparingVerdicts(boolean expected) {
    return new Checker(linter, request, reported, progress, delegate, expected);
  }

  /** Returns a result whose open findings are the new ones. Nothing in the project is written. */
  public LintResult run(Comparison comparison) throws CheckException {
    try {
      Map<Integer, FindingKey> entries = comparison.baseline() ? baseline.read() : Map.of();
      Optional<MergeBase> base =
          comparison.changedSince().isPresent()
              ? Optional.of(MergeBase.find(request.root(), comparison.changedSince().get()))
              : Optional.empty();
      LintResult result =
          entries.isEmpty() && base.isEmpty()
              ? lint(request, linter.forRevisions())
              : BaselinedItems.acceptIn(compare(entries, base), entries);
      requireConfiguration(result);
      return result
          .withMinimumSeverity(request.settings().minimumSeverity())
          .fixingOnly(this::isReported, request.settings().actionScope());
    } catch (BaselineException | GitException unusable) {
      throw new CheckException(unusable);
    } catch (IOException failure) {
      throw new CheckException(
          "The merge base cannot be copied to the temporary folder: "
              + AtomicFiles.reason(failure)
              + ".",
          failure);
    }
  }

  /** Adds the findings in the {@link ActionScope} to the baseline, and drops its stale entries. */
  public BaselineUpdate acceptFindings() throws CheckException {
    return updateBaseline(/* accept= */ true);
  }

  /** Drops the stale entries of the baseline and adds none. */
  public BaselineUpdate pruneBaseline() throws CheckException {
    if (!Disk.exists(baseline.path())) {
      throw new CheckException("There is no baseline '%s' to prune.".formatted(baseline.path()));
    }
    return updateBaseline(/* accept= */ false);
  }

  /** Without its production settings, an application could pass whatever mistakes they have. */
  private void requireConfiguration(LintResult result) throws CheckException {
    List<Site> entries =
        SettingsFile.relativeTo(request.root(), request.settings())
            .runtime()
            .configuration()
            .stream()
            .map(RuntimeFacts.Configuration::site)
            .toList();
    String errors =
        result.failures().stream()
            .filter(failure -> entries.contains(failure.site()))
            .map(failure -> failure.site() + ": " + failure.message())
            .collect(Collectors.joining("\n"));
    if (!errors.isEmpty()) {
      throw new CheckException(errors);
    }
  }

  private LintResult compare(Map<Integer, FindingKey> entries, Optional<MergeBase> base)
      throws GitException, IOException {
    BiFunction<LintRequest, Progress, LintResult> revisions = linter.forRevisions();
    LintResult result = lint(atAnyConfidence(), revisions);
    CurrentFindings keys = keysOf(result);
    BaselineMatch match = match(entries, keys, result);
    MergeBaseRun.Outcome earlier = MergeBaseRun.Outcome.NONE;
    // Accepted findings are compared too, since their entries may have been stale there.
    List<Finding> shown = result.unfolded().stream().filter(shownIn(result)).toList();
    boolean vague =
        shown.stream().filter(match::accepts).anyMatch(Predicate.not(match::acceptsForCertain));
    // An entry without a severity must not accept a warning that was an info in the merge base.
    MergeBaseRun run =
        new MergeBaseRun(
            revisions, linter.catalogue(), vague ? request.searchingForInfos() : request, result);
    if (base.isPresent() && !shown.isEmpty()) {
      earlier =
          comparesVerdicts
              ? run.compare(base.get(), keys, progress)
              : run.compareOnly(shown, vague, base.get(), keys, progress);
      // Otherwise a new finding could take the entry of an old one, and both would be left out.
      match = match(entries, keys.preferring(earlier.preexisting()::contains), result);
    } else if (base.isPresent()) {
      earlier = run.postpone(base.get());
    }
    Acceptance acceptance = new Acceptance(match, earlier, base.isPresent(), this::isReported);
    String file = baseline.pathInRoot();
    KnownFindings known =
        new KnownFindings(
            result.unfolded().stream().filter(acceptance::isBaselined).toList(),
            acceptance.preexisting(),
            match.staleEntries(file, shownIn(result)),
            match.driftedEntries(file, shownIn(result), Drift::outdatesEntry),
            match.fixedEntries(file, shownIn(result)));
    List<Notice> notes =
        Stream.of(
                earlier.notes(),
                match.driftedEntries(file, shownIn(result), Predicate.not(Drift::outdatesEntry)),
                match.settledEntries(file, shownIn(result)),
                match.replacedEntries(file, shownIn(result)),
                match.vagueEntries(file, known.baselined()))
            .flatMap(List::stream)
            .toList();
    return result
        .withKnown(known, notes)
        .replacing(acceptance.reopened())
        .blaming(acceptance.addedCallers())
        .withGuarantees(
            result
                .guarantees()
                .since(
                    earlier.verdicts(),
                    () -> lint(request.forVerdicts(), revisions).guarantees().map()))
        .withMinimumConfidence(request.settings().minimumConfidence());
  }

  private LintResult lint(
      LintRequest current, BiFunction<LintRequest, Progress, LintResult> revisions) {
    return delegate.isPresent()
        ? delegate.get().apply(current)
        : revisions.apply(current, progress);
  }

  private BaselineUpdate updateBaseline(boolean accept) throws CheckException {
    try {
      Map<Integer, FindingKey> entries = baseline.read();
      LintResult result = lint(atAnyConfidence(), linter.forRevisions());
      requireConfiguration(result);
      CurrentFindings keys = keysOf(result);
      BaselineMatch match = match(entries, keys, result);
      ActionScope scope = request.settings().actionScope();
      // An entry for a file that was not read would accept whatever is put into it.
      Set<String> unread =
          result.failures().stream().map(fault -> fault.site().file()).collect(Collectors.toSet());
      Predicate<Finding> toAdd =
          shownIn(result)
              .and(finding -> accept && scope.includes(finding))
              .and(finding ->
                  !(finding.rule().equals(MainCheckAccount.RULE)
                      && unread.contains(finding.site().file())));
      List<FindingKey> added = match.newEntries(toAdd);
      List<FindingKey> kept = match.remainingEntries(accept ? toAdd : shownIn(result), toAdd);
      List<FindingKey> updated = Stream.concat(kept.stream(), added.stream()).toList();
      baseline.write(updated);
      return new BaselineUpdate(
          baseline.path(),
          updated.size(),
          added.size(),
          entries.size() - kept.size(),
          accept ? match.newEntries(shownIn(result)).size() - added.size() : 0,
          result.withMinimumSeverity(request.settings().minimumSeverity()));
    } catch (BaselineException unusable) {
      throw new CheckException(unusable);
    }
  }

  /** An entry is not stale just because this run hides findings of its confidence. */
  private LintRequest atAnyConfidence() {
    return new LintRequest(
        request.root(),
        request.inputs(),
        request.settings().withMinimumConfidence(Confidence.LOW),
        request.modules(),
        request.buffers(),
        request.home());
  }

  /** Shown findings come first, so that a hidden one does not use up their entry. */
  private CurrentFindings keysOf(LintResult result) {
    return RunKeys.of(result).preferring(shownIn(result));
  }

  private BaselineMatch match(
      Map<Integer, FindingKey> entries, CurrentFindings keys, LintResult result) {
    return new BaselineMatch(
        entries,
        keys,
        result.mistakes(),
        new RunScope(
            result,
            linter.catalogue(),
            request.settings(),
            file -> result.owners().coversFile(file, this::isReported)),
        new AcceptedCallers(result, this::isReported));
  }

  private Predicate<Finding> shownIn(LintResult result) {
    return finding ->
        finding.confidence().isAtLeast(request.settings().minimumConfidence())
            && finding.severity().isAtLeast(request.settings().minimumSeverity())
            && result.owners().isSelected(finding, this::isReported);
  }

  private boolean isReported(String file) {
    try {
      Path location = FileNames.resolve(request.root(), file);
      return request.inputs().stream().anyMatch(location::startsWith) && reported.test(location);
    } catch (InvalidPathException fromAnotherPlatform) {
      return false;
    }
  }
}
