package dev.eoslint.benchmarks.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An item of the old build and its counterpart of the new one. One of them can be missing. */
record Pair(Optional<Item> before, Optional<Item> after) {

  /** Pairs items one to one. Each of {@code tests} gets what the earlier ones have left over. */
  static List<Pair> match(
      List<Item> before, List<Item> after, List<BiPredicate<Item, Item>> tests) {
    List<Item> lost = new ArrayList<>(before);
    List<Item> gained = new ArrayList<>(after);
    List<Pair> pairs = new ArrayList<>();
    for (BiPredicate<Item, Item> test : tests) {
      for (Item old : List.copyOf(lost)) {
        Optional<Item> match =
            gained.stream()
                .filter(each -> each.subject().equals(old.subject()) && test.test(old, each))
                .findFirst();
        if (match.isPresent()) {
          lost.remove(old);
          gained.remove(match.get());
          pairs.add(new Pair(Optional.of(old), match));
        }
      }
    }
    lost.forEach(item -> pairs.add(new Pair(Optional.of(item), Optional.empty())));
    gained.forEach(item -> pairs.add(new Pair(Optional.empty(), Optional.of(item))));
    return pairs.stream()
        .sorted(
            Comparator.comparing((Pair pair) -> pair.latest().place().file())
                .thenComparingInt(pair -> pair.latest().place().firstLine()))
        .toList();
  }

  Item latest() {
    return after.or(() -> before).orElseThrow();
  }

  boolean differsIn(Function<Item, String> part) {
    return !before.map(part).equals(after.map(part));
  }

  boolean isMoved() {
    return differsIn(item -> item.place().where());
  }

  /** Describes it in a line that begins with {@code part}, and one with the text. */
  String describe(Function<Item, String> part) {
    String fate = before.isEmpty() ? "gained " : after.isEmpty() ? "lost " : "";
    String texts =
        Stream.concat(before.stream(), after.stream())
            .map(Item::text)
            .distinct()
            .collect(Collectors.joining("\n  -> "));
    return fate
        + both(part)
        + "  "
        + latest().subject()
        + "  "
        + both(item -> item.place().where())
        + "\n  "
        + texts;
  }

  private String both(Function<Item, String> part) {
    return Stream.concat(before.stream(), after.stream())
        .map(part)
        .distinct()
        .collect(Collectors.joining(" -> "));
  }
}
