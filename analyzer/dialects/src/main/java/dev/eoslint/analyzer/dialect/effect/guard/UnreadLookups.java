package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the lookups that may keep a retry from a call, in a way that the model checker does not
 * simulate. That a simulated retry gets past such a lookup proves nothing, so the call is not
 * checked rather than reported.
 */
public final class UnreadLookups implements CallObserver {

  /** A read of a store. As a fact of the path, it is one that the model checker cannot answer. */
  private record Read(Check check, Frame frame) implements PathFact {}

  private final FactCollector facts;
  private final GuardLedger ledger;
  private final LookupUses uses = new LookupUses();
  private final Map<Place, Store> written = new HashMap<>();

  /**
   * The lookups in handed code, by the execution that makes them. Such code runs on a path of its
   * own, whose facts its caller does not get.
   */
  private final Map<CallMeanings, Map<Check, Read>> handedLookups = new HashMap<>();

  public UnreadLookups(FactCollector facts, GuardLedger ledger) {
    this.facts = facts;
    this.ledger = ledger;
  }

  /** Says that {@code call} reads a store, as a scan or a search does. */
  public static void scans(Store store, String name, Invocation call) {
    if (store
            .domain()
            .filter(domain -> domain.remembers() || domain == FailureDomain.SEARCH_INDEX)
            .isPresent()
        && KafkaTransactions.surround(call)
        && !Syntax.isDropped(call.site(), call.frame())) {
      Check scan = Check.of(Check.Kind.LOOKUP, name, store, call);
      if (call.state().allStatuses(Read.class).stream().noneMatch(it -> it.check.equals(scan))) {
        call.state().addFact(new Read(scan, call.frame()));
      }
    }
  }

  /**
   * Tells the pipeline which of these lookups precede an effect, once all code has run.
   *
   * @param evidence what the ledger has found for and against the guards of the effect
   */
  public static void noteBefore(Supplier<List<IdempotencyEvidence>> evidence, Invocation effect) {
    if (KafkaTransactions.surround(effect)) {
      effect.engine().semantics(UnreadLookups.class).forEach(it -> it.note(evidence, effect));
    }
  }

  void addLookup(Check lookup, boolean scalar, Invocation call) {
    uses.addLookup(lookup, scalar, call);
    if (lookup.isLookup() && uses.isInHandedCode(lookup)) {
      handedLookups
          .computeIfAbsent(facts.trace().meanings(), _ -> new LinkedHashMap<>())
          .putIfAbsent(lookup, new Read(lookup, call.frame()));
    }
  }

  void addWrite(Store store, Invocation call) {
    written.put(Place.of(call.site(), call.frame()), store);
  }

  @Override
  public void observe(Invocation call) {
    uses.addRemoval(call);
  }

  @Override
  public void notFollowed(UnfollowedCall call) {
    uses.addUnknownCall(call);
  }

  private void note(Supplier<List<IdempotencyEvidence>> evidence, Invocation effect) {
    State state = effect.state();
    Later call =
        new Later(
            Place.of(effect.site(), effect.frame()),
            effect.frame(),
            Checks.guardsOf(effect),
            effect.arguments().stream().anyMatch(it -> LookupUses.isCollection(it, state)));
    List<Check> lookups = Checks.made(state).stream().filter(Check::isLookup).toList();
    CallMeanings meanings = facts.trace().meanings();
    List<Read> unanswered =
        Stream.concat(
                state.allStatuses(Read.class).stream(),
                handedLookups.getOrDefault(meanings, Map.of()).values().stream()
                    .filter(read -> uses.isWrapped(read.check, call.place)))
            .filter(read -> lookups.stream().noneMatch(read.check::readsSameRowAs))
            .toList();
    meanings.followsUnreadLookups(
        call.place,
        () ->
            Stream.concat(
                    evidence.get().stream()
                        .filter(guard -> guard.accepted() && isUnreadGuard(guard.site(), call)),
                    Stream.concat(
                            lookups.stream().filter(lookup -> mayGuardUnseen(lookup, call)),
                            unanswered.stream()
                                .filter(
                                    read -> writes(call, read.check) && call.isOptionalAfter(read))
                                .map(Read::check))
                        .map(UnreadLookups::asGuard))
                .distinct()
                .toList());
  }

  /** Returns whether the model checker cannot compute the condition of a seen duplicate check. */
  private boolean isUnreadGuard(Site check, Later call) {
    return call.guards.stream()
        .filter(guard -> guard.check().site().equals(check))
        .anyMatch(guard ->
            uses.isListing(guard.check())
                || uses.isWrapped(guard.check(), call.place)
                || (uses.isGivenToLibrary(guard.check()) && guard.found().isEmpty()));
  }

  /** Returns whether a lookup may decide on a call although no condition is seen to test it. */
  private boolean mayGuardUnseen(Check lookup, Later call) {
    Read read = ledger.frameOfChanged(lookup).map(frame -> new Read(lookup, frame)).orElse(null);
    if (read == null
        || call.guards.stream().anyMatch(guard -> guard.check().readsSameRowAs(lookup))) {
      return false;
    } else if (uses.selectsElements(lookup) || uses.isWrapped(lookup, call.place)) {
      return writes(call, lookup) ? call.isOptionalAfter(read) : call.isInLoopAfter(read);
    }
    return uses.isListing(lookup) && writes(call, lookup) && call.isInBranchAfter(read);
  }

  private boolean writes(Later call, Check lookup) {
    Store store = written.get(call.place);
    return store != null && store.mayBe(lookup.store());
  }

  private static IdempotencyEvidence asGuard(Check lookup) {
    return new IdempotencyEvidence(
        lookup.site(),
        "'%s' may check for a duplicate".formatted(lookup.call()),
        true,
        lookup.store().domain(),
        IdempotencyEvidence.Kind.DUPLICATE_CHECK);
  }

  /**
   * A call after a lookup.
   *
   * @param ofCollection whether it is given a collection, which may be empty in a retry
   */
  private record Later(Place place, Frame frame, List<Guard> guards, boolean ofCollection) {

    /** Returns whether a run that makes a read may leave this call out. */
    boolean isOptionalAfter(Read read) {
      return ofCollection || isInLoopAfter(read) || isInBranchAfter(read) || followsExitAfter(read);
    }

    boolean isInLoopAfter(Read read) {
      return !read.frame.loops().containsAll(frame.loops());
    }

    boolean isInBranchAfter(Read read) {
      return !read.frame.conditions().containsAll(frame.conditions())
          || (frame.isPerhapsRun() && !read.frame.isPerhapsRun());
    }

    private boolean followsExitAfter(Read read) {
      Set<Site> earlier =
          CallStack.before(read.check.site(), read.frame)
              .map(Statement::site)
              .collect(Collectors.toSet());
      return CallStack.before(place.site(), frame)
          .filter(each -> each instanceof Statement.If && !earlier.contains(each.site()))
          .flatMap(branch -> TreeWalk.find(Statement.class, branch))
          .anyMatch(each -> each instanceof Statement.Return || each instanceof Statement.Continue);
    }
  }
}
