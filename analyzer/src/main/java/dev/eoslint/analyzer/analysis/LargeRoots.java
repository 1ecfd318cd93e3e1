package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/** Tells of methods that lead to more code than is followed. */
final class LargeRoots {

  /** With more of them, the tree is large as a whole, and a list would hide other notices. */
  private static final int MOST_LISTED = 10;

  private LargeRoots() {}

  /** Returns a notice for each method, or one for all when they are many. */
  static List<Notice> notices(List<MethodSymbol> roots) {
    return roots.size() <= MOST_LISTED
        ? roots.stream().map(LargeRoots::notice).toList()
        : List.of(notice(roots));
  }

  /** Returns one notice for all long detours, at the first one. */
  static Optional<Notice> ofDetours(List<Site> detours) {
    String message =
        "This code is long and seems to lead to no Kafka client, so that it was not followed";
    String count = detours.size() > 1 ? " (the first of " + detours.size() + " such places)." : ".";
    return detours.stream()
        .findFirst()
        .map(site -> new Notice(Notice.Level.NOTE, site, message + count));
  }

  private static Notice notice(MethodSymbol root) {
    return new Notice(
        Notice.Level.NOTE,
        root.declaration().nameSite(),
        "The code that '%s' leads to is too large to be followed to its end."
            .formatted(root.displayName()));
  }

  private static Notice notice(List<MethodSymbol> roots) {
    return new Notice(
        Notice.Level.NOTE,
        roots.get(0).declaration().nameSite(),
        "The code that '%s' and %d other methods lead to is too large to be followed to its end."
            .formatted(roots.get(0).displayName(), roots.size() - 1));
  }
}
