package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.ListenerAdviser;
import dev.eoslint.analyzer.rule.OpenPlace;
import dev.eoslint.analyzer.rule.OpenPlace.Work;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns the calls that were not checked to the transactional listeners that get to them. A team
 * reviews a listener, and not its single writes.
 */
public final class ListenerPlaces {
  /** A cause of this many listeners is one question about that cause. */
  private static final int MANY_LISTENERS = 3;

  /**
   * That one listener gets to a place.
   *
   * @param marks what a comment lists in order to accept that, one for each time
   * @param formerMark what a comment of an earlier release lists instead
   */
  public record Use(Site listener, String name, List<String> marks, String formerMark) {
    public Use withMarks(List<String> others) {
      return new Use(listener, name, others, formerMark);
    }
  }

  /** Has no listener. */
  public static final ListenerPlaces NONE = new ListenerPlaces(Map.of(), Map.of(), Map.of());

  private final Map<Site, List<Use>> uses;
  private final Map<Site, Work> work;
  private final Map<Site, SuggestedFix> fixes;

  private ListenerPlaces(
      Map<Site, List<Use>> uses, Map<Site, Work> work, Map<Site, SuggestedFix> fixes) {
    this.fixes = fixes;
    this.uses = uses;
    this.work = work;
  }

  /** Returns the places of the items that were not checked, before any is suppressed. */
  public static ListenerPlaces of(
      List<CheckedItem> unchecked,
      ReadApplication read,
      SourceTree sources,
      Optional<ListenerAdviser> adviser) {
    if (unchecked.isEmpty()) {
      return NONE;
    }
    Map<Site, List<Use>> uses = new TreeMap<>();
    List<Flow> listeners =
        read.application().flows().stream()
            .filter(flow -> flow.isTransactional() && flow.origin().kind() != Flow.Kind.PRODUCER)
            .filter(flow -> flow.entry().isInCode() && flow.entry().library().isEmpty())
            .sorted(Comparator.comparing(Flow::entry).thenComparing(flow -> flow.origin().name()))
            .toList();
    Map<Site, Set<Site>> transactions = transactionsAround(read);
    PlaceMarks marks = new PlaceMarks(sources);
    CallUses calls = CallUses.of(read.application());
    for (UncheckedPlace place : UncheckedPlace.of(unchecked)) {
      Site site = place.site();
      if (place.items().stream().allMatch(item -> item.check() == MainCheck.EFFECTS)
          && listeners.stream().noneMatch(flow -> doubtsInboxAt(site, flow))) {
        Map<Site, String> names = new LinkedHashMap<>();
        listeners.stream()
            .filter(flow ->
                getsTo(site, flow)
                    || transactions.getOrDefault(site, Set.of()).contains(flow.entry()))
            .sorted(byConcernWith(site))
            .forEach(flow -> names.putIfAbsent(flow.entry(), flow.origin().name()));
        uses.put(
            site,
            names.entrySet().stream()
                .map(each -> {
                  List<String> ofCall = calls.marksOf(site, each.getKey());
                  return new Use(
                      each.getKey(),
                      each.getValue(),
                      ofCall.isEmpty() ? List.of(marks.ofCode(site)) : ofCall,
                      marks.nextFormer(site, each.getValue()));
                })
                .toList());
      }
    }
    Map<Site, SuggestedFix> fixes = new HashMap<>();
    for (Flow flow : listeners) {
      adviser.ifPresent(rule ->
          fixes.computeIfAbsent(
              flow.entry(), first -> rule.forDatabaseWrites(flow, read.application())));
    }
    return new ListenerPlaces(uses, workIn(read), fixes);
  }

  /** Such a call keeps its own message, since a review of what a retry does would not settle it. */
  private static boolean doubtsInboxAt(Site place, Flow flow) {
    return flow.grounds().gaps().stream()
        .anyMatch(gap -> gap.kind() == Grounds.GapKind.UNPROVEN_INBOX && gap.site().equals(place));
  }

  private static Map<Site, Work> workIn(ReadApplication read) {
    Map<Site, Work> work = new HashMap<>();
    TransactionEffects.byBegin(read.application()).values().stream()
        .flatMap(List::stream)
        .forEach(effect -> work.putIfAbsent(CallItems.inOwnCode(effect), workOf(effect)));
    read.application().transactionWork().entityChanges().stream()
        .map(EntityChange::site)
        .forEach(change -> work.putIfAbsent(change, Work.DATABASE_WRITE));
    return work;
  }

  /**
   * Returns the begins of the transactions around each call, also where only its syntax was read.
   */
  private static Map<Site, Set<Site>> transactionsAround(ReadApplication read) {
    Map<Site, Set<Site>> begins = new HashMap<>();
    TransactionEffects.byBegin(read.application())
        .forEach((begin, effects) ->
            effects.forEach(effect ->
                begins
                    .computeIfAbsent(CallItems.inOwnCode(effect), first -> new HashSet<>())
                    .add(begin)));
    read.application()
        .transactionWork()
        .unreadCalls()
        .forEach(call ->
            begins
                .computeIfAbsent(call.site(), first -> new HashSet<>())
                .addAll(call.transactions()));
    return begins;
  }

  /**
   * Returns an order that begins with the listener whose doubt keeps the place open, since that one
   * heads its message. A retry that goes another way comes first, as its item replaces the call's.
   */
  private static Comparator<Flow> byConcernWith(Site place) {
    return havingGap(place, gap -> gap.kind() == Grounds.GapKind.DIVERGENT_RETRY)
        .thenComparing(havingGap(place, gap -> gap.doubt() != Grounds.Doubt.LOSS));
  }

  /** Returns an order that begins with the listeners that have such a gap at the place. */
  private static Comparator<Flow> havingGap(Site place, Predicate<Grounds.Gap> such) {
    return Comparator.comparing(flow ->
        flow.grounds().gaps().stream().filter(such).noneMatch(gap -> gap.site().equals(place)));
  }

  private static boolean getsTo(Site place, Flow flow) {
    return flow.entry().equals(place)
        || flow.origin().declaration().contains(place)
        || flow.reached().stream().anyMatch(code -> code.contains(place))
        || flow.effects().stream()
            .anyMatch(each -> CallItems.inOwnCode(each.effect()).equals(place));
  }

  private static Work workOf(Effect effect) {
    FailureDomain domain = effect.kind().domain();
    if (effect.kind() == EffectKind.REMOTE_CALL && effect.basis() != Effect.Basis.CODE) {
      return Work.UNKNOWN;
    } else if (domain == FailureDomain.RELATIONAL_DATABASE) {
      return Work.DATABASE_WRITE;
    }
    return domain == FailureDomain.REMOTE_SERVICE || domain == FailureDomain.MESSAGE_BROKER
        ? Work.REQUEST
        : Work.OTHER_WRITE;
  }

  /** Returns the listeners that get to a place, in their order; none if it is no such call. */
  public List<Use> usesOf(Site place) {
    return uses.getOrDefault(place, List.of());
  }

  /** Returns the uses of each place. */
  public Stream<List<Use>> allUses() {
    return uses.values().stream();
  }

  /** Returns the files in which a comment can accept a place. */
  public Stream<String> files() {
    return allUses().flatMap(List::stream).map(use -> use.listener().file());
  }

  /**
   * Returns each item as a part of its first listener's review, but for those whose cause many
   * listeners share.
   *
   * @param open the uses of each item that no comment has accepted
   */
  public Map<CheckedItem, CheckedItem> underListeners(
      Map<CheckedItem, List<Use>> open, List<SharedCause> causes) {
    Set<FixDetails.Cause> shared =
        causes.stream()
            .map(SharedCause::heading)
            .filter(cause -> isOfMany(cause, open))
            .collect(Collectors.toSet());
    Map<CheckedItem, CheckedItem> reviewed = new HashMap<>();
    open.forEach((item, own) -> {
      if (!own.isEmpty() && item.cause().filter(shared::contains).isEmpty()) {
        reviewed.put(item, item.reviewedAs(placeOf(item, own)));
      }
    });
    return reviewed;
  }

  /** Returns whether the places of a cause would be printed under many different listeners. */
  private static boolean isOfMany(FixDetails.Cause cause, Map<CheckedItem, List<Use>> open) {
    return open.entrySet().stream()
            .filter(each -> each.getKey().cause().equals(Optional.of(cause)))
            .flatMap(each -> each.getValue().stream().limit(1))
            .map(Use::listener)
            .distinct()
            .count()
        >= MANY_LISTENERS;
  }

  private OpenPlace placeOf(CheckedItem item, List<Use> own) {
    Work kind = work.getOrDefault(item.site(), Work.UNKNOWN);
    return new OpenPlace(
        own.get(0).listener(),
        own.stream().map(Use::name).toList(),
        kind,
        Sentences.of(item.reason()).get(0),
        own.stream().flatMap(use -> use.marks().stream()).toList(),
        kind == Work.DATABASE_WRITE
                || item.fixDetails().snippet().flatMap(FixDetails.Snippet::inbox).isPresent()
            ? Optional.ofNullable(fixes.get(own.get(0).listener()))
            : Optional.empty());
  }
}
