package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.IdempotencyEvidence.Kind;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the conditions on stored state where a retry takes the other branch, because the first run
 * has changed that state. A write that is harmless to repeat proves nothing there.
 */
public final class RetryBranches {
  /** The true or the false branch of a condition that tests the result of a lookup. */
  private record Branch(Site check, List<CallStep> path, Site condition, boolean taken) {
    static Branch of(Guard guard) {
      return new Branch(
          guard.check().site(), guard.check().path(), guard.condition(), guard.taken());
    }

    Branch other() {
      return new Branch(check, path, condition, !taken);
    }
  }

  /** A write after which a condition is false in a retry, and the conditions before that write. */
  private record Reversal(Site site, List<Guard> guards) {}

  /** A call on a branch, and whether it does harm if it runs once more. */
  private record Call(FailureDomain domain, BooleanSupplier adds, List<Guard> guards) {}

  /** The branches that falsify their own condition, with the writes that do so. */
  private final Map<Branch, Set<Reversal>> reversedBy = new HashMap<>();

  private final Map<Branch, List<Call>> calls = new HashMap<>();
  private final Map<Branch, Set<String>> sends = new HashMap<>();
  private final Set<Site> deletes = new HashSet<>();

  /** The columns that some path calculates from their old value. */
  private final Set<Check> amounts = new HashSet<>();

  /** Records which of the conditions before a write, its {@code guards}, it may make false. */
  void addWrite(Write write, Site site, List<Guard> guards) {
    if (write.kind() == Write.Kind.DELETE) {
      deletes.add(site);
    }
    guards.stream()
        .filter(
            guard ->
                (write.mayReverse(guard) || write.mayOverwrite(guard, guards))
                    && guards.stream().noneMatch(guard::isRefinedBy))
        .forEach(
            guard ->
                reversedBy
                    .computeIfAbsent(Branch.of(guard), first -> new HashSet<>())
                    .add(new Reversal(site, guards)));
  }

  /** Records that the code changes an amount in a row, which marks no record as processed. */
  public void addChangeOfAmount(Check column, Invocation assignment) {
    amounts.add(column);
    addWrite(
        new Write(column.store(), Write.Kind.COLUMN, column.column(), Optional.empty(), Set.of()),
        assignment.site(),
        Checks.guardsOf(assignment));
  }

  /** Returns whether {@code read} is of a column that the code increments or decrements. */
  public boolean isChangedAmount(Check read) {
    return amounts.contains(read);
  }

  /**
   * Records an effect, and returns the lookup at which its retry may go another way, to be asked
   * once all code has run.
   *
   * @param adds whether the effect does harm if a retry gets to it
   */
  public Supplier<Optional<IdempotencyEvidence>> addEffect(
      FailureDomain domain, BooleanSupplier adds, Invocation effect) {
    List<Guard> guards = Checks.guardsOf(effect);
    guards.forEach(
        guard ->
            calls
                .computeIfAbsent(Branch.of(guard), first -> new ArrayList<>())
                .add(new Call(domain, adds, guards)));
    Site site = effect.site();
    // A retry that fails on a unique key makes no other writes, but may have sent something before.
    boolean rejected = GuardLedger.hasBarrier(effect.state());
    return () ->
        doubtOf(site, guards).filter(doubt -> !rejected || doubt.kind() == Kind.OTHER_SENDS);
  }

  /** Records a send, by a text that is equal for those of the same outcome. */
  void addSend(String send, List<Guard> guards) {
    guards.forEach(
        guard -> sends.computeIfAbsent(Branch.of(guard), first -> new HashSet<>()).add(send));
  }

  /** Returns the first condition that makes a retry of the call at {@code site} go another way. */
  private Optional<IdempotencyEvidence> doubtOf(Site site, List<Guard> guards) {
    return Stream.of(
            guards.stream()
                .filter(guard -> isLeftToRetry(guard, site))
                .map(
                    guard ->
                        doubt(
                            guard,
                            "gets here, although the first run took the other branch",
                            Kind.OTHER_BRANCH)),
            guards.stream()
                .filter(guard -> divertsRetry(guard, site))
                .map(
                    guard ->
                        doubt(
                            guard,
                            "takes the other branch, which changes the store again",
                            Kind.OTHER_BRANCH)),
            guards.stream()
                .filter(this::changesSends)
                .map(
                    guard ->
                        doubt(
                            guard,
                            "skips or replaces a send that an abort has discarded",
                            Kind.OTHER_SENDS)))
        .flatMap(doubts -> doubts)
        .findFirst();
  }

  /**
   * Returns whether the other branch sends the retry to this one. To update the row that the first
   * run has created is the usual way to write an upsert.
   */
  private boolean isLeftToRetry(Guard guard, Site call) {
    return reversalsOf(Branch.of(guard).other()).findAny().isPresent()
        && (!guard.findsRow() || deletes.contains(call));
  }

  /** Returns whether a write sends the retry to a branch that adds to the same system. */
  private boolean divertsRetry(Guard guard, Site write) {
    Branch own = Branch.of(guard);
    return reversalsOf(own).anyMatch(reversal -> reversal.site.equals(write))
        && calls.getOrDefault(own.other(), List.of()).stream()
            .anyMatch(
                call ->
                    guard.check().store().domain().filter(call.domain::equals).isPresent()
                        && call.adds.getAsBoolean());
  }

  /** Returns whether a retry leaves this branch for one that sends something else, or nothing. */
  private boolean changesSends(Guard guard) {
    Branch own = Branch.of(guard);
    return reversalsOf(own).findAny().isPresent()
        && !sends.getOrDefault(own, Set.of()).equals(sends.getOrDefault(own.other(), Set.of()));
  }

  /** Returns the writes that falsify a branch, unless a check around it keeps the retry away. */
  private Stream<Reversal> reversalsOf(Branch branch) {
    return reversedBy.getOrDefault(branch, Set.of()).stream()
        .filter(
            reversal ->
                reversal.guards.stream()
                    .takeWhile(outer -> !Branch.of(outer).equals(branch))
                    .noneMatch(outer -> surrounds(outer, branch) && stopsRetry(outer)));
  }

  /** Returns whether a guard leads to the other branch too, and so was passed before the fork. */
  private boolean surrounds(Guard guard, Branch branch) {
    return !guard.condition().equals(branch.condition)
        && calls.getOrDefault(branch.other(), List.of()).stream()
            .allMatch(call -> call.guards.contains(guard));
  }

  private boolean stopsRetry(Guard guard) {
    return guard.check().kind() == Check.Kind.CLAIM || reversedBy.containsKey(Branch.of(guard));
  }

  private static IdempotencyEvidence doubt(Guard guard, String way, Kind kind) {
    return new IdempotencyEvidence(
        guard.check().site(),
        "'%s' may give a retry another answer, so that it %s".formatted(guard.check().call(), way),
        false,
        kind);
  }
}
