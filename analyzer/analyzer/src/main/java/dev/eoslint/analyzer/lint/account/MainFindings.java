package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings of the four checks, by the places that they speak of. */
final class MainFindings {
  private static final String DEFEATED_CHECK_RULE = "external-effect-without-idempotency-key";

  private static final Set<String> SKIPPED_WORK_RULES =
      Set.of("duplicate-check-skips-send", "duplicate-check-skips-work");

  private final Map<Place, List<Finding>> byOwnPlace = new LinkedHashMap<>();
  private final Map<Place, List<Finding>> byRelatedPlace = new HashMap<>();
  private final Map<Site, List<Finding>> ofAnyRule;
  private final List<Finding> ofSkippedWork;

  record Place(MainCheck check, Site site) {}

  MainFindings(List<Finding> findings) {
    this.ofSkippedWork =
        findings.stream()
            .filter(finding -> SKIPPED_WORK_RULES.contains(finding.rule()))
            .sorted()
            .toList();
    this.ofAnyRule =
        findings.stream()
            .filter(MainFindings::fails)
            .sorted()
            .collect(Collectors.groupingBy(Finding::site));
    findings.stream()
        .sorted()
        .forEach(finding ->
            MainCheck.of(finding.rule())
                .ifPresent(check -> {
                  byOwnPlace
                      .computeIfAbsent(new Place(check, finding.site()), first -> new ArrayList<>())
                      .add(finding);
                  finding
                      .related()
                      .forEach(place ->
                          byRelatedPlace
                              .computeIfAbsent(
                                  new Place(check, place.site()), first -> new ArrayList<>())
                              .add(finding));
                }));
  }

  /** Takes the findings that only the settings keep from failing a run. */
  Stream<CheckedItem> failures(Predicate<Finding> turnedDown) {
    Predicate<Finding> counts = turnedDown.or(MainFindings::fails);
    return byOwnPlace.entrySet().stream()
        .filter(each -> each.getValue().stream().anyMatch(counts))
        .map(each ->
            new Items(each.getKey().check())
                .failed(each.getKey().site(), each.getValue().stream().filter(counts).toList()));
  }

  /** Returns the most severe finding at each place of a check. */
  Stream<Finding> at(MainCheck check) {
    return byOwnPlace.keySet().stream()
        .filter(place -> place.check() == check)
        .flatMap(place -> about(check, place.site()).stream());
  }

  /** Returns whether a rule of any kind has a warning or error at a place. */
  boolean hasAnyAt(Site site) {
    return ofAnyRule.containsKey(site);
  }

  /**
   * Returns the warnings of the rule that reports a call whose duplicate check lets a retry pass.
   */
  List<Finding> warningsOfRepeat(Site call) {
    return ofAnyRule.getOrDefault(call, List.of()).stream()
        .filter(finding -> finding.rule().equals(DEFEATED_CHECK_RULE))
        .toList();
  }

  /**
   * Returns an item as it is, unless it has passed and a finding names its call or one of its
   * {@code checks} as part of a duplicate check that skips unfinished work. It then shares the
   * outcome of that finding.
   */
  CheckedItem unlessWorkIsSkipped(CheckedItem item, List<Site> checks) {
    if (item.outcome() != CheckedItem.Outcome.PASSED) {
      return item;
    }
    List<Finding> about =
        ofSkippedWork.stream()
            .filter(finding ->
                placesOf(finding)
                    .anyMatch(place -> place.equals(item.site()) || checks.contains(place)))
            .toList();
    List<Finding> failing = about.stream().filter(MainFindings::fails).toList();
    return failing.isEmpty()
        ? about.stream().findFirst().map(info -> undecided(info, Items.EFFECTS)).orElse(item)
        : Items.EFFECTS.failed(item.site(), failing);
  }

  private static Stream<Site> placesOf(Finding finding) {
    return Stream.concat(
        Stream.of(finding.site()), finding.related().stream().map(place -> place.site()));
  }

  /** Returns the most severe finding at a place, or else the most severe one that points to it. */
  Optional<Finding> about(MainCheck check, Site site) {
    Place place = new Place(check, site);
    return byOwnPlace.getOrDefault(place, byRelatedPlace.getOrDefault(place, List.of())).stream()
        .max(Comparator.comparing(Finding::severity));
  }

  /**
   * Returns the item of a finding, unless it is among the {@link #failures}.
   *
   * @param ofInfo weighs an info that neither an example folder nor weak evidence explains
   */
  static Stream<CheckedItem> itemOf(
      Finding finding, Items items, Function<Finding, CheckedItem> ofInfo) {
    if (fails(finding)) {
      return Stream.empty();
    } else if (Environments.isExampleOrTest(finding.site())) {
      return Stream.of(
          items.notChecked(
              finding.site(),
              finding.message() + " Its file is taken for an example or a test.",
              "Fix it if production runs this code, or else exclude its folder."));
    }
    return Stream.of(finding.lowered() ? undecided(finding, items) : ofInfo.apply(finding));
  }

  static CheckedItem undecided(Finding info, Items items) {
    String reason =
        info.circumstances().contains(Circumstance.GUESSED_TARGET)
            ? explanationOf(info)
            : info.message();
    return items.notChecked(info.site(), reason, info.fix(), info.fixDetails());
  }

  static String explanationOf(Finding info) {
    return info.message() + " " + info.why();
  }

  private static boolean fails(Finding finding) {
    return finding.severity() != Severity.INFO;
  }
}
