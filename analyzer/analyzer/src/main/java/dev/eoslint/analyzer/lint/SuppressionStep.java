package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.ListenerPlaces;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.account.SharedCause;
import dev.eoslint.analyzer.lint.suppression.SuppressionReader;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.ListenerAdviser;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the suppressions of a run, applies them, and runs the rules on them. */
record SuppressionStep(
    RuleCatalogue catalogue,
    RuleRunner runner,
    SourceTree sources,
    ReadApplication read,
    Optional<ListenerAdviser> adviser,
    Gate gate) {
  record Result(Suppressions findings, ItemSuppressions items) {}

  /**
   * Divides findings and items into open and suppressed ones.
   *
   * @param allRead whether the analysis is complete, so that a suppression can be called unused
   * @param partialRules the rules for whose infos not all code was searched
   */
  Result run(
      List<Finding> judged, MainCheckAccount account, boolean allRead, Set<String> partialRules) {
    List<SharedCause> causes = account.surveyed() ? SharedCause.allIn(read) : List.of();
    ListenerPlaces listeners = ListenerPlaces.of(account.unchecked(), read, sources, adviser);
    Set<String> files =
        Stream.of(
                judged.stream().map(Finding::site),
                account.unchecked().stream().map(CheckedItem::site),
                causes.stream().flatMap(cause -> cause.uses().stream()).map(UnreadInput::origin))
            .flatMap(Function.identity())
            .map(Site::file)
            .collect(Collectors.toCollection(HashSet::new));
    listeners.files().forEach(files::add);
    Suppressions suppressions =
        new Suppressions(new SuppressionReader(sources).read(files), catalogue);
    suppressions.divide(judged);
    ItemSuppressions items =
        new ItemSuppressions(account, causes, listeners, suppressions, catalogue, gate);
    items.reportUnchecked(runner, sources);
    suppressions.divide(
        runner.findings(SuppressionWithoutReason.class, SuppressionWithoutReason.in(suppressions)));
    suppressions.divide(
        runner.findings(
            UnknownRuleInSuppression.class, UnknownRuleInSuppression.in(suppressions, catalogue)));
    if (allRead && account.surveyed()) {
      List<Problem> unused =
          UnusedSuppression.in(
              suppressions,
              runner.problems().keySet(),
              partialRules,
              read.lacksLibraries().or(awaitsKotlin()),
              new StaleSuppressions(read.application(), sources));
      suppressions.divide(runner.findings(UnusedSuppression.class, unused));
    }
    return new Result(suppressions, items);
  }

  /** Returns the files whose findings can be missing because Kotlin code has no current classes. */
  private Predicate<String> awaitsKotlin() {
    boolean lacksClasses =
        !read.outdated().isEmpty()
            || sources.mattering(FileKind.OTHER_JVM_SOURCE).stream()
                .anyMatch(file ->
                    KotlinText.isKotlin(file.path()) && !read.kotlin().contains(file.path()));
    return file -> lacksClasses && !FileKind.JAVA.isOf(file);
  }
}
