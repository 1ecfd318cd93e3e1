package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.baseline.CurrentFindings;
import dev.eoslint.analyzer.baseline.FindingKey;
import dev.eoslint.analyzer.baseline.Matching;
import dev.eoslint.analyzer.git.MergeBase;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.EffectCallers;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleCatalogue;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.SiblingRules;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.RelevantFiles;
import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.ignore.GitIgnore;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lints a copy of the merge base to learn which findings were there before. A diff cannot tell: a
 * change in one file causes findings in others.
 *
 * @param revisions has linted the current revision, and reuses the modules that the change has not
 *     touched
 */
record MergeBaseRun(
    BiFunction<LintRequest, Progress, LintResult> revisions,
    RuleCatalogue catalogue,
    LintRequest request,
    LintResult current) {

  /**
   * The result of a comparison.
   *
   * @param preexisting the current findings that the merge base has with at least the same severity
   * @param worsened those that it has with a lower one
   * @param introduced those that it is known not to have, or only with a lower one
   * @param baseline its baseline
   * @param addedCallers the pipelines that make the call of a preexisting finding only now
   * @param notes what could not be analyzed in the merge base
   * @param verdicts those of the merge base
   */
  record Outcome(
      Set<Finding> preexisting,
      Set<Finding> worsened,
      Set<Finding> introduced,
      EarlierBaseline baseline,
      Map<Finding, List<EffectCallers.Caller>> addedCallers,
      List<Notice> notes,
      Supplier<GuaranteeMap> verdicts) {
    static final Outcome NONE =
        new Outcome(
            Set.of(),
            Set.of(),
            Set.of(),
            EarlierBaseline.NONE,
            Map.of(),
            List.of(),
            () -> GuaranteeMap.EMPTY);

    Outcome withVerdicts(Supplier<GuaranteeMap> others) {
      return new Outcome(preexisting, worsened, introduced, baseline, addedCallers, notes, others);
    }
  }

  /**
   * Without findings to compare, the merge base is linted only if a report asks for its verdicts.
   */
  Outcome postpone(MergeBase base) {
    return Outcome.NONE.withVerdicts(() -> {
      try {
        return compare(
                base, new CurrentFindings(Map.of(), List.of(), current.sources()), Progress.NONE)
            .verdicts()
            .get();
      } catch (GitException | IOException unreadable) {
        throw new UncheckedIOException(
            "the merge base cannot be read: " + unreadable.getMessage(),
            new IOException(unreadable));
      }
    });
  }

  /**
   * Looks only for findings of the rules and severities of those that are {@code open}.
   *
   * @param vague whether a baseline entry without a severity accepts one of them, so that it
   *     matters whether that was an info before
   */
  Outcome compareOnly(
      List<Finding> open, boolean vague, MergeBase base, CurrentFindings keys, Progress progress)
      throws GitException, IOException {
    Set<String> rules =
        open.stream().map(each -> SiblingRules.generalOf(each.rule())).collect(Collectors.toSet());
    // The findings of these two depend on which other rules run.
    if (rules.contains(RunScope.UNUSED_SUPPRESSION) || rules.contains(MainCheckAccount.RULE)) {
      return compare(base, keys, progress);
    }
    Severity lowest =
        open.stream()
            .flatMap(each -> Stream.of(each.severity(), current.mistakes().defaultSeverityOf(each)))
            .min(Comparator.naturalOrder())
            .filter(any -> !vague)
            .orElse(Severity.INFO);
    LintSettings narrow =
        request
            .settings()
            .withoutRules(
                catalogue.names().stream()
                    .filter(rule -> !rules.contains(SiblingRules.generalOf(rule)))
                    .toList())
            .withMinimumSeverity(lowest)
            .withSelective(true);
    return new MergeBaseRun(revisions, catalogue, request.withSettings(narrow), current)
        .compare(base, keys, progress)
        .withVerdicts(postpone(base).verdicts());
  }

  Outcome compare(MergeBase base, CurrentFindings keys, Progress progress)
      throws GitException, IOException {
    Map<String, String> renames = base.renames();
    try (TemporaryFolder temporary = new TemporaryFolder()) {
      // Deployments are matched to the root module by the name of its folder.
      Path copy =
          Files.createDirectories(
              FileNames.resolve(temporary.path(), FileNames.name(request.root())));
      // Git tracks all of them, so no rule for ignoring applies.
      List<String> files =
          base.exportTo(
              copy,
              file ->
                  (RelevantFiles.includes(file) && !Folders.name(file).equals(GitIgnore.FILE_NAME))
                      || BaselineFile.isNamed(file));
      KotlinChanges kotlin =
          KotlinChanges.applyTo(copy, files, renames, request, current.sources());
      EarlierRequest earlier = new EarlierRequest(request, current, copy, files);
      Set<String> added = request.settings().runtime().peers().isEmpty() ? Set.of() : base.added();
      return match(
          revisions.apply(earlier.create(renames, added, catalogue), progress),
          renames,
          keys,
          kotlin);
    }
  }

  private Outcome match(
      LintResult earlier, Map<String, String> renames, CurrentFindings keys, KotlinChanges kotlin) {
    CurrentFindings then = RunKeys.of(earlier);
    Map<Finding, FindingKey> earlierKeys = new LinkedHashMap<>(then.open());
    earlierKeys.replaceAll(
        (finding, key) -> key.withFile(renames.getOrDefault(key.file(), key.file())));
    Matching<Finding> matching = new Matching<>(earlierKeys, keys);
    Set<Finding> preexisting = new HashSet<>();
    Set<Finding> worsened = new HashSet<>();
    keys.open().keySet().stream()
        .filter(finding -> matching.counterpartOf(finding).isPresent())
        .forEach(finding -> (matching.outgrows(finding) ? worsened : preexisting).add(finding));
    preexisting.removeIf(kotlin::touch);
    AddedCallers added = new AddedCallers(earlier, current);
    Map<Finding, List<EffectCallers.Caller>> addedCallers = new HashMap<>();
    for (Finding finding : preexisting) {
      addedCallers.put(finding, added.of(matching.counterpartsOf(finding), finding));
    }
    addedCallers.values().removeIf(List::isEmpty);
    // The copy is deleted next.
    GuaranteeMap verdicts = earlier.guarantees().map();
    return new Outcome(
        Set.copyOf(preexisting),
        Set.copyOf(worsened),
        RunScope.isComplete(earlier) ? introduced(earlierKeys, keys) : Set.of(),
        EarlierBaseline.of(request, then),
        addedCallers,
        earlier.failures().stream().map(MergeBaseRun::note).distinct().toList(),
        () -> verdicts);
  }

  /** Matches as a baseline does, which also accepts what a sibling rule has taken over. */
  private static Set<Finding> introduced(Map<Finding, FindingKey> earlier, CurrentFindings keys) {
    Matching<Finding> matching = new Matching<>(earlier, keys, SiblingRules::generalOf);
    return keys.open().keySet().stream()
        .filter(each -> matching.counterpartOf(each).isEmpty() || matching.outgrows(each))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Notice note(Notice failure) {
    return new Notice(
        Notice.Level.NOTE,
        Site.startOf(failure.site().file()),
        "This could not be analyzed in the merge base, so older findings may be reported as new.");
  }
}
