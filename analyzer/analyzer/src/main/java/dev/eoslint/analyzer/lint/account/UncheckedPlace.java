package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixDetails;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The items at one place that were not checked, which reports show as one. */
public record UncheckedPlace(List<CheckedItem> items) {

  /** Copies the items. */
  public UncheckedPlace {
    items = List.copyOf(items);
  }

  /** Returns the places of these items, in order. */
  public static List<UncheckedPlace> of(List<CheckedItem> unchecked) {
    return unchecked.stream()
        .collect(Collectors.groupingBy(CheckedItem::site, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(UncheckedPlace::new)
        .toList();
  }

  public Site site() {
    return items.get(0).site();
  }

  /** Returns a sentence on what is unknown. */
  public String unknown() {
    List<String> claims = items.stream().map(item -> claimOf(item.check())).distinct().toList();
    int last = claims.size() - 1;
    String others = last == 0 ? "" : String.join(", ", claims.subList(0, last)) + " and ";
    return "It is unknown whether " + others + claims.get(last) + ".";
  }

  public String reason() {
    return joined(CheckedItem::reason);
  }

  public String step() {
    return joined(CheckedItem::step);
  }

  /** Returns the first snippet, the cause if all items share it, and its part in a review. */
  public FixDetails fixDetails() {
    return new FixDetails(
        items.stream().flatMap(item -> item.fixDetails().snippet().stream()).findFirst(),
        items
            .get(0)
            .cause()
            .filter(
                cause -> items.stream().allMatch(item -> item.cause().equals(Optional.of(cause)))),
        items.get(0).fixDetails().place());
  }

  private String joined(Function<CheckedItem, String> text) {
    return items.stream().map(text).distinct().collect(Collectors.joining(" "));
  }

  private static String claimOf(MainCheck check) {
    return switch (check) {
      case AUTO_COMMIT -> "auto-commit is off";
      case ISOLATION_LEVEL -> "isolation.level is read_committed";
      case TRANSACTIONAL_ID -> "the transactional id is unique";
      case EFFECTS -> "this code is safe to retry";
    };
  }
}
