package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.MapReport;
import dev.eoslint.benchmarks.report.RelatedPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Finds what differs between two results on one tree. */
final class Differences {

  /** Both builds have read the same files, so a place says more than the wording. */
  private static final List<BiPredicate<Item, Item>> BY_PLACE =
      List.of(
          Item::equals,
          (a, b) -> a.samePlace(b) && a.sameText(b),
          (a, b) -> a.samePlace(b) && a.sameLevel(b),
          Item::samePlace,
          (a, b) -> a.isMoved(b) && a.sameText(b),
          Item::isMoved);

  /** An id changes when a topic or a call gets another name. */
  private static final List<BiPredicate<Item, Item>> BY_ID =
      List.of(
          (a, b) -> a.samePlace(b) && a.sameText(b),
          (a, b) -> a.samePlace(b) && a.related().equals(b.related()),
          Item::sameText);

  private static final List<String> FAILING = List.of("warning", "error");

  private final List<Change> changes = new ArrayList<>();

  private Differences() {}

  static List<Change> between(Result before, Result after) {
    Differences found = new Differences();
    found.failure("OLD", before);
    found.failure("NEW", after);
    if (!before.check().failed() && !after.check().failed()) {
      found.reports(before, after);
    }
    return List.copyOf(found.changes);
  }

  private void failure(String side, Result result) {
    if (!result.failure().isEmpty()) {
      changes.add(
          new Change(
              Section.NO_REPORT,
              side
                  + " "
                  + result.failure().strip().lines().limit(4).collect(Collectors.joining("\n  "))));
    }
  }

  private void reports(Result before, Result after) {
    exitCodes("check", before.check().exitCode(), after.check().exitCode());
    Pair.match(
            Items.findings(before.check().report().findings()),
            Items.findings(after.check().report().findings()),
            BY_PLACE)
        .forEach(this::finding);
    boolean mapped = before.map().isPresent() && after.map().isPresent();
    Pair.match(gaps(before, mapped), gaps(after, mapped), BY_PLACE)
        .forEach(pair -> add(pair, Section.GAPS));
    if (mapped) {
      maps(before.map().orElseThrow(), after.map().orElseThrow());
    }
  }

  private void maps(MapReport before, MapReport after) {
    exitCodes("map", before.exitCode(), after.exitCode());
    Pair.match(Items.verdicts(before.pipelines()), Items.verdicts(after.pipelines()), BY_ID)
        .forEach(pair -> add(pair, Section.VERDICTS));
  }

  private static List<Item> gaps(Result result, boolean mapped) {
    return Items.gaps(
        result.check().report().gaps(), mapped ? result.map().orElseThrow().gaps() : List.of());
  }

  private void exitCodes(String command, int before, int after) {
    if (before != after) {
      changes.add(new Change(Section.EXIT_CODES, command + ": " + before + " -> " + after));
    }
  }

  private void finding(Pair pair) {
    int rise = weight(pair.after()) - weight(pair.before());
    if (pair.differsIn(Item::level)) {
      add(pair, rise < 0 ? Section.WEAKER : rise > 0 ? Section.STRONGER : Section.INFOS);
    } else if (pair.differsIn(Item::evidence)) {
      changes.add(
          new Change(
              Section.EVIDENCE,
              pair.describe(item -> item.evidence().isEmpty() ? "no class" : item.evidence())));
    } else if (pair.isMoved() && weight(pair.after()) > 0) {
      // A move is a guess, so the reader gets to see it.
      changes.add(new Change(Section.MOVED, pair.describe(Item::level)));
    } else {
      add(pair, Section.MINOR);
    }
    if (pair.before().isPresent() && pair.after().isPresent()) {
      Section section =
          weight(pair.before()) + weight(pair.after()) > 0 ? Section.PLACES : Section.INFOS;
      places("lost", pair.before().get(), pair.after().get(), section);
      places("gained", pair.after().get(), pair.before().get(), section);
    }
  }

  /** A report folds a repeated mistake into one finding, so a lost place can be a lost warning. */
  private void places(String fate, Item finding, Item counterpart, Section section) {
    for (RelatedPlace each : finding.labelledBeyond(counterpart)) {
      changes.add(
          new Change(
              section,
              "%s place  %s  %s\n  %s"
                  .formatted(fate, finding.subject(), each.place().where(), each.label())));
    }
  }

  private static int weight(Optional<Item> finding) {
    return finding.map(item -> FAILING.indexOf(item.level()) + 1).orElse(0);
  }

  private void add(Pair pair, Section ifLevelDiffers) {
    if (pair.differsIn(Item::level)) {
      changes.add(new Change(ifLevelDiffers, pair.describe(Item::level)));
    } else if (pair.isMoved() || pair.differsIn(Item::text)) {
      changes.add(new Change(Section.MINOR, pair.describe(Item::level)));
    }
  }
}
