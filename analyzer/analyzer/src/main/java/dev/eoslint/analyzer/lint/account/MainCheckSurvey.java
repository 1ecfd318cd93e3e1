package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.analysis.supply.LibraryCallers;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the items of the four main checks, with their outcomes. */
public final class MainCheckSurvey {
  private MainCheckSurvey() {}

  /**
   * Returns the items of all analyzed code, by place and check.
   *
   * @param findings those of the rules, with the infos and the suppressed ones
   * @param runs whether the settings let a rule fail a run in a file
   */
  public static List<CheckedItem> of(
      ReadApplication read,
      List<DeployedModel> deployed,
      List<CoverageGap> gaps,
      List<Finding> findings,
      BiPredicate<String, String> runs) {
    List<SharedCause> causes = SharedCause.allIn(read);
    MainFindings main = new MainFindings(findings);
    List<CheckedItem> followed =
        Stream.concat(
                main.failures(each -> !runs.test(each.rule(), each.site().file())),
                in(deployed, main, read))
            .toList();
    LibraryCallers libraries = new LibraryCallers(read);
    UnfollowedItems unfollowed = new UnfollowedItems(read, followed, causes, libraries);
    LostCode lost = new LostCode(read.application().flows(), gaps);
    List<CheckedItem> found =
        Stream.of(
                followed.stream()
                    .filter(item -> !lost.disputes(item))
                    .map(unfollowed.disputes(gaps)::unlessDisputed)
                    .flatMap(Optional::stream),
                new ConsumerItems(read.application(), read, main).ofOtherInfos(followed),
                unfollowed.all(gaps))
            .flatMap(Function.identity())
            .map(item -> unlessSupplied(item, item.check() == MainCheck.EFFECTS, libraries))
            .sorted(
                Comparator.comparing(CheckedItem::site)
                    .thenComparing(CheckedItem::check)
                    .thenComparing(CheckedItem::outcome)
                    .thenComparing(CheckedItem::cureSeen)
                    .thenComparing(CheckedItem::reason))
            .toList();
    Map<MainFindings.Place, CheckedItem> worst =
        new TreeMap<>(
            Comparator.comparing(MainFindings.Place::site)
                .thenComparing(MainFindings.Place::check));
    Stream.concat(
            found.stream(),
            new OwedRows(read, found, lost, causes)
                .missing()
                .map(item -> unlessSupplied(item, /* atCall= */ false, libraries)))
        .forEach(
            item -> worst.putIfAbsent(new MainFindings.Place(item.check(), item.site()), item));
    if (worst.values().stream().anyMatch(MainCheckSurvey::isQuestion)
        && PlainProducers.areAllIn(read, gaps)) {
      worst.replaceAll((_, item) -> isQuestion(item) ? withoutTransactions(item) : item);
    }
    Map<Site, SharedCause> byPlace = SharedCause.byPlace(causes);
    return worst.values().stream()
        .map(item -> withCause(unlessOff(item, runs), byPlace, read))
        .toList();
  }

  /** Returns where the code of these models alone has an item that was not checked. */
  public static Set<Site> uncheckedIn(
      List<DeployedModel> models, ReadApplication read, List<Finding> findings) {
    MainFindings main = new MainFindings(findings);
    return in(models, main, read)
        .filter(MainCheckSurvey::isQuestion)
        .map(CheckedItem::site)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static boolean isQuestion(CheckedItem item) {
    return item.outcome() == CheckedItem.Outcome.NOT_CHECKED;
  }

  /**
   * Sets a question aside that only the callers of a library can answer.
   *
   * @param atCall whether its place is a call, and not a client or a setting
   */
  private static CheckedItem unlessSupplied(
      CheckedItem item, boolean atCall, LibraryCallers callers) {
    boolean supplied =
        isQuestion(item)
            && (atCall ? callers.supplyCodeAt(item.site()) : callers.supplySettingAt(item.site()));
    return supplied
        ? new Items(item.check())
            .setAside(item.site(), item.reason() + " The callers of this library supply it.")
        : item;
  }

  private static CheckedItem withoutTransactions(CheckedItem item) {
    return new Items(item.check())
        .notApplicable(item.site(), "No code of this project begins a Kafka transaction.");
  }

  private static CheckedItem withCause(
      CheckedItem item, Map<Site, SharedCause> causes, ReadApplication read) {
    if (!isQuestion(item)) {
      return item;
    }
    return Optional.ofNullable(causes.get(item.site()))
        .map(cause -> cause.explain(item, read))
        .orElse(item);
  }

  private static Stream<CheckedItem> in(
      List<DeployedModel> models, MainFindings findings, ReadApplication read) {
    List<Deployment> everywhere =
        models.stream().flatMap(model -> model.application().deployments().stream()).toList();
    return models.stream().flatMap(model -> in(model.application(), everywhere, findings, read));
  }

  private static Stream<CheckedItem> in(
      KafkaApplication application,
      List<Deployment> everywhere,
      MainFindings findings,
      ReadApplication read) {
    EffectItems effects = new EffectItems(application, findings);
    return Stream.of(
            new ConsumerItems(application, read, findings).all(),
            new IdItems(application, findings, everywhere).all(),
            new UndecidedSettings(application, read.withLibraries(), site -> true)
                .all().stream()
                    .map(each ->
                        new Items(MainCheck.of(each.setting()))
                            .notChecked(each.gap())
                            .withCureSeen(each.cureSeen())),
            effects.all(),
            new StreamsItems(application, effects).all())
        .flatMap(Function.identity());
  }

  private static CheckedItem unlessOff(CheckedItem item, BiPredicate<String, String> runs) {
    Predicate<String> isOn = rule -> runs.test(rule, item.site().file());
    boolean counts =
        switch (item.outcome()) {
          case FAILED -> item.findings().stream().map(Finding::rule).anyMatch(isOn);
          case NOT_CHECKED -> isOn.test(item.check().mainRule());
          case ACCEPTED, PASSED, NOT_APPLICABLE -> true;
        };
    return counts ? item : item.accepted("The settings turn its rule off, or make it an info.");
  }
}
