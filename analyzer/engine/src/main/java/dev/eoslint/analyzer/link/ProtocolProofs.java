package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.link.OtherCalls.MissingStep;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ProducerCall.Kind;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionEnd.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides how far each state before a producer call, and each transaction that is left open, is
 * proven. It starts from what one path shows, and compares that with the other visits of the call
 * and with the {@link OtherCalls} in the sources.
 */
final class ProtocolProofs {
  private static final Set<Kind> ENDS = Set.of(Kind.COMMIT, Kind.ABORT);

  private final OtherCalls others;

  /** For each call, the call paths on which some visit finds a state that allows it. */
  private final Map<Site, Set<List<CallStep>>> rightPaths = new HashMap<>();

  ProtocolProofs(FactCollector facts) {
    this.others = new OtherCalls(facts);
    for (ProducerCallFact call : facts.seen(ProducerCallFact.class)) {
      if (isPlainSend(call)
          || call.sightings().entrySet().stream()
              .filter(seen -> seen.getValue().proof() != Proof.EARLIER_MISTAKE)
              .anyMatch(seen -> seen.getKey().allows(call.kind()))) {
        rightPaths.computeIfAbsent(call.site(), first -> new HashSet<>()).add(call.path());
      }
    }
  }

  /** Returns whether the call sends on a producer without an id, which needs no transaction. */
  private static boolean isPlainSend(ProducerCallFact call) {
    return call.kind() == Kind.SEND
        && call.producer().filter(it -> it.isComplete() && it.identities().isEmpty()).isPresent();
  }

  Map<ProducerState, Proof> of(ProducerCallFact call) {
    Map<ProducerState, Proof> proofs = new LinkedHashMap<>();
    call.sightings().forEach((state, seen) -> proofs.put(state, of(call, state, seen)));
    return proofs;
  }

  private Proof of(ProducerCallFact call, ProducerState state, Sighting seen) {
    Proof path = ofPath(call, state, seen);
    if (state.allows(call.kind())) {
      return path;
    }
    Set<Kind> steps = missingSteps(state, call.kind());
    MissingStep missing =
        new MissingStep(steps, call.producer(), call.site(), call.path(), !seen.ownState());
    Proof proof = steps.isEmpty() ? path : others.weigh(path, missing);
    if (state instanceof ProducerState.Created && call.kind() != Kind.BEGIN) {
      // The begin before it fails first, unless the path really skips that.
      proof = proof.and(isSometimesRight(call) ? path : Proof.COMPLETE);
    }
    if (call.kind() == Kind.ABORT && isIdle(state) && seen.guarded()) {
      // Without any begin, the flag that guards an abort may never be set.
      proof = proof.and(path);
    }
    // A later round does not explain the first, if the only init in view may be of another
    // producer.
    boolean uninitialized =
        state instanceof ProducerState.Created
            && (proof == Proof.OTHER_CODE || others.mayAllMeanOtherProducers(missing));
    boolean explained =
        isIdle(state) && isSometimesRight(call) && !isSuspicious(call) && !uninitialized;
    return explained && !proof.isComplete() ? Proof.REFUTED : proof;
  }

  /**
   * If no visit finds the producer in a state that allows the call, any path will do. Otherwise,
   * data or a failure may keep the call from an idle producer, so the path has to be straight.
   */
  private Proof ofPath(ProducerCallFact call, ProducerState state, Sighting seen) {
    boolean contested =
        isSometimesRight(call)
            || (isUnused(state) && (call.conditional() || rightPaths.containsKey(call.site())))
            || (state instanceof ProducerState.Created && hasAllowingState(call));
    if (!contested) {
      return isFailed(call) ? seen.proof() : seen.proof().or(seen.ofAllPaths());
    }
    // A handler that asks a lazy holder for the producer gets a new one only if the first creation
    // has failed, so that path is not straight either.
    boolean straight = seen.straight() && !(call.handling() && isUnused(state));
    return !isIdle(state) || straight || followsEnd(call, state)
        ? seen.proof()
        : seen.proof().and(Proof.UNKNOWN_PATH);
  }

  private static boolean hasAllowingState(ProducerCallFact call) {
    return call.before().stream().anyMatch(state -> state.allows(call.kind()));
  }

  private boolean isSometimesRight(ProducerCallFact call) {
    return rightPaths.getOrDefault(call.site(), Set.of()).contains(call.path());
  }

  private static boolean isIdle(ProducerState state) {
    return state instanceof ProducerState.Created
        || state instanceof ProducerState.Ready
        || state instanceof ProducerState.Initialised;
  }

  /** Such a producer may have been created on first use, on a path that a flag rules out. */
  private static boolean isUnused(ProducerState state) {
    return state instanceof ProducerState.Created
        || (state instanceof ProducerState.Ready ready && ready.by() == Kind.INITIALISE);
  }

  /** No data makes it right to go on after an abort, or to initialize before each transaction. */
  private static boolean followsEnd(ProducerCallFact call, ProducerState state) {
    return (isUnguarded(call) || call.kind() == Kind.BEGIN)
        && state instanceof ProducerState.Ready ready
        && (call.kind() == Kind.INITIALISE ? !isUnused(ready) : ready.by() == Kind.ABORT);
  }

  /** With an unknown history, the fields that guard an earlier call may rule the path out. */
  private static boolean isUnguarded(ProducerCallFact call) {
    return !call.conditional() && !call.before().contains(new ProducerState.Unseen());
  }

  private static boolean isFailed(ProducerCallFact call) {
    return call.before().stream()
        .anyMatch(state ->
            state instanceof ProducerState.Failed
                || state instanceof ProducerState.Unanswered
                || state instanceof ProducerState.Closed);
  }

  /**
   * A call that is right on other paths is evidence only if nothing guards it. A send often waits
   * for a begin that depends on a flag, and an abort in a handler serves several failures.
   */
  private static boolean isSuspicious(ProducerCallFact call) {
    return isUnguarded(call) && (call.kind() == Kind.COMMIT || call.kind() == Kind.INITIALISE);
  }

  private static Set<Kind> missingSteps(ProducerState state, Kind call) {
    if (call == Kind.INITIALISE) {
      return Set.of();
    } else if (state instanceof ProducerState.Created) {
      return Set.of(Kind.INITIALISE);
    } else if (state instanceof ProducerState.Ready) {
      return Set.of(Kind.BEGIN);
    }
    return state instanceof ProducerState.InTransaction ? ENDS : Set.of();
  }

  /** Returns the ends of a transaction, each once and with its best proof. */
  List<TransactionEnd> endsOf(ScopeFact scope) {
    Map<TransactionEnd, Proof> best = new LinkedHashMap<>();
    scope.ends().forEach(end -> best.merge(end.with(Proof.COMPLETE), of(end, scope), Proof::or));
    return best.entrySet().stream().map(end -> end.getKey().with(end.getValue())).toList();
  }

  private Proof of(TransactionEnd end, ScopeFact scope) {
    return switch (end.outcome()) {
      case COMMITTED, ABORTED, CLOSED -> end.proof();
      case BEGUN_AGAIN -> others.weigh(end.proof(), missingEnd(ENDS, scope, false));
      case LEFT_OPEN, LEFT_BY_EXCEPTION, LEFT_BY_THROW, DISCARDED -> ofLeft(end, scope);
    };
  }

  private Proof ofLeft(TransactionEnd end, ScopeFact scope) {
    boolean commits = has(Outcome.COMMITTED, scope);
    boolean onlyBegins = !commits && !has(Outcome.ABORTED, scope);
    if (scope.leftToCallback() || (onlyBegins && isLeftToOwner(scope))) {
      return Proof.REFUTED;
    }
    // Code that commits by itself leaves only the abort to others, unless its next call goes on.
    boolean needsAbort = commits && end.caught().isPresent() && !scope.isBegunLazily();
    Set<Kind> steps = needsAbort ? Set.of(Kind.ABORT) : ENDS;
    return others
        .weigh(end.proof(), missingEnd(steps, scope, true))
        .and(others.refute(missingEnd(ENDS, scope, true)) ? Proof.OTHER_CODE : Proof.COMPLETE);
  }

  /** A method that only begins a transaction on a given producer leaves the rest to its owner. */
  private static boolean isLeftToOwner(ScopeFact scope) {
    return scope.ends().stream()
        .anyMatch(
            end -> end.outcome() == Outcome.LEFT_OPEN && end.caught().isEmpty() && !end.owned());
  }

  private static boolean has(Outcome outcome, ScopeFact scope) {
    return scope.ends().stream().anyMatch(end -> end.outcome() == outcome);
  }

  private static MissingStep missingEnd(Set<Kind> steps, ScopeFact scope, boolean betweenCalls) {
    return new MissingStep(steps, scope.producer(), scope.begin(), scope.path(), betweenCalls);
  }
}
