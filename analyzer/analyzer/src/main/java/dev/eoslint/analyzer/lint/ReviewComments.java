package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.ListenerPlaces;
import dev.eoslint.analyzer.lint.account.ListenerPlaces.Use;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.lint.suppression.Suppression;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives the marks that the comments at listeners list to the places of those listeners. Each mark
 * accepts one use of a call, wherever that call stands.
 */
final class ReviewComments {
  /** Stands between a mark and its number, from its second use on. */
  private static final String TIMES = "x";

  private final ListenerPlaces listeners;
  private final List<Suppression> comments;

  /** The marks at each listener that have accepted nothing yet, with their comments. */
  private final Map<Site, Map<String, Suppression>> spare = new HashMap<>();

  private final Map<Site, List<Use>> open = new LinkedHashMap<>();
  private final Map<Site, String> reasons = new HashMap<>();

  /** Takes the places that no other suppression accepts, in their order. */
  ReviewComments(List<Site> places, ListenerPlaces listeners, Suppressions suppressions) {
    this.listeners = listeners;
    this.comments =
        suppressions.all().stream()
            .filter(each -> each.places().isPresent())
            .filter(each -> each.rules().stream().anyMatch(it -> it.accepts(MainCheckAccount.RULE)))
            .toList();
    comments.stream()
        .filter(this::namesAPlace)
        .flatMap(comment -> comment.rules().stream())
        .filter(name -> name.accepts(MainCheckAccount.RULE))
        .forEach(suppressions::markUsed);
    places.forEach(place -> open.put(place, withoutFormerMarks(place)));
    // A listener's own calls come first, and then those for which its comment also speaks.
    open.replaceAll((place, uses) -> left(place, uses, /* borrows= */ false));
    open.replaceAll((place, uses) -> left(place, uses, /* borrows= */ true));
    Map<Site, Set<String>> taken = new HashMap<>();
    open.replaceAll((_, uses) -> numbered(uses, taken));
  }

  /** Returns the uses of a place that are not accepted, with the marks that would accept them. */
  List<Use> openUsesOf(Site place) {
    return open.getOrDefault(place, List.of());
  }

  /** Returns the reason of the comment that accepts a place for all its listeners. */
  Optional<String> reasonFor(Site place) {
    return Optional.ofNullable(reasons.get(place)).filter(_ -> openUsesOf(place).isEmpty());
  }

  private boolean namesAPlace(Suppression comment) {
    return listeners
        .allUses()
        .filter(uses -> uses.stream().anyMatch(use -> isAt(comment, use.listener())))
        .flatMap(List::stream)
        .anyMatch(use ->
            comment.places().orElseThrow().stream()
                .anyMatch(listed ->
                    listed.equals(use.formerMark()) || use.marks().contains(markOf(listed))));
  }

  private static boolean isAt(Suppression comment, Site listener) {
    return comment.scope().contains(Scopes.start(listener));
  }

  private static String markOf(String listed) {
    return listed.split(TIMES, 2)[0];
  }

  private Map<String, Suppression> listedAt(Site listener) {
    Map<String, Suppression> listed = new LinkedHashMap<>();
    comments.stream()
        .filter(each -> isAt(each, listener) && !SuppressionWithoutReason.lacksReason(each))
        .forEach(each -> each.places().orElseThrow().forEach(it -> listed.putIfAbsent(it, each)));
    return listed;
  }

  /** Returns the uses of a place that no mark of an earlier release accepts. */
  private List<Use> withoutFormerMarks(Site place) {
    List<Use> uses = new ArrayList<>(listeners.usesOf(place));
    for (Use holder : listeners.usesOf(place)) {
      listedAt(holder.listener())
          .forEach((mark, comment) -> {
            if (uses.removeIf(use -> use.formerMark().equals(mark))) {
              reasons.putIfAbsent(place, comment.ownWords());
            }
          });
    }
    return uses;
  }

  /** Spends marks on the uses of a place, and returns what they do not accept. */
  private List<Use> left(Site place, List<Use> uses, boolean borrows) {
    List<Use> left = new ArrayList<>();
    for (Use use : uses) {
      List<String> missing = new ArrayList<>();
      for (String mark : use.marks()) {
        Stream<Site> holders = borrows ? speakingFor(place, mark) : Stream.of(use.listener());
        spend(mark, holders.toList())
            .ifPresentOrElse(
                comment -> reasons.putIfAbsent(place, comment.ownWords()), () -> missing.add(mark));
      }
      if (!missing.isEmpty()) {
        left.add(use.withMarks(missing));
      }
    }
    return left;
  }

  /** Returns the listeners that get to a place, or make the same call at another. */
  private Stream<Site> speakingFor(Site place, String mark) {
    return Stream.concat(
            listeners.usesOf(place).stream(),
            listeners.allUses().flatMap(List::stream).filter(use -> use.marks().contains(mark)))
        .map(Use::listener)
        .distinct();
  }

  private Optional<Suppression> spend(String mark, List<Site> holders) {
    for (Site holder : holders) {
      Map<String, Suppression> listed = spare.computeIfAbsent(holder, this::listedAt);
      Optional<String> found =
          listed.keySet().stream().filter(each -> markOf(each).equals(mark)).findFirst();
      if (found.isPresent()) {
        return Optional.ofNullable(listed.remove(found.get()));
      }
    }
    return Optional.empty();
  }

  /** Numbers the marks of a place, so that each is new at the listener that heads its message. */
  private List<Use> numbered(List<Use> uses, Map<Site, Set<String>> taken) {
    if (uses.isEmpty()) {
      return uses;
    }
    Set<String> used =
        taken.computeIfAbsent(
            uses.getFirst().listener(), listener -> new HashSet<>(listedAt(listener).keySet()));
    return uses.stream()
        .map(use -> use.withMarks(use.marks().stream().map(mark -> next(mark, used)).toList()))
        .toList();
  }

  private static String next(String mark, Set<String> used) {
    String numbered = mark;
    for (int number = 2; !used.add(numbered); number++) {
      numbered = mark + TIMES + number;
    }
    return numbered;
  }
}
