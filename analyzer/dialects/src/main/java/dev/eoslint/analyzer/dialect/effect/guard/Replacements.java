package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.dialect.effect.guard.DeletedRows.Match;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Recognizes delete-then-insert, where a retry removes the rows of the first attempt. */
public final class Replacements {

  /** When a deleted row gives up its unique keys. */
  public enum Removal {
    AT_ONCE,
    /** Hibernate queues the delete, and a flush runs all inserts before it. */
    AT_FLUSH,
    /** The row is only marked as deleted. */
    NEVER
  }

  /** The row that an insert stores. */
  public interface NewRow {
    /** Returns the value of a column, which is a null if it is left out; empty if not known. */
    Optional<AbstractValue> valueOf(String column);
  }

  /**
   * A delete before an insert, which removes that insert's row in a retry.
   *
   * @param removal when the row is gone, as seen from the insert
   */
  public record Replacement(IdempotencyEvidence evidence, String call, Removal removal) {
    /** Returns whether no unique key can reject the insert in a retry. */
    public boolean freesKeys() {
      return removal == Removal.AT_ONCE;
    }
  }

  /**
   * A delete on this path.
   *
   * @param sparesRows whether the code tests a column of each row before it deletes that row
   * @param cleanup the catch block around it, if that throws again
   */
  private record Deletion(
      Store store,
      Site site,
      String call,
      DeletedRows rows,
      boolean traced,
      Removal removal,
      Optional<UnitOfWork> unit,
      List<Site> branches,
      boolean followsLookup,
      boolean sparesRows,
      Optional<Site> cleanup)
      implements PathFact {}

  /** A delete that Hibernate has sent to the database. */
  private record Flushed(Deletion deletion) implements PathFact {}

  private Replacements() {}

  /**
   * Notes a delete, unless its parameters do not depend on the input, as in a purge of old rows.
   * Keys that the code has collected may do so although their origin is lost.
   *
   * @param criteria the tests of its condition; none if they are not known
   */
  public static void addDeletion(
      Store store, String call, List<Criterion> criteria, Removal removal, Invocation delete) {
    State state = delete.state();
    boolean traced =
        delete.arguments().isEmpty() || !Sources.ofAll(delete.arguments(), state).isEmpty();
    boolean byCollectedKeys =
        delete.arguments().stream()
            .flatMap(keys -> state.objects(keys, HeapObject.Sequence.class).stream())
            .anyMatch(keys -> !keys.fixed());
    if (!traced && !byCollectedKeys) {
      return;
    }
    DeletedRows rows = DeletedRows.of(store, call, criteria, delete.arguments(), state);
    List<Guard> lookups =
        Checks.guardsOf(delete).stream().filter(it -> it.check().store().is(store)).toList();
    state.addFact(
        new Deletion(
            store,
            delete.site(),
            call,
            rows,
            traced,
            removal,
            UnitOfWork.around(delete.frame()),
            OptionalBranches.around(delete.site(), delete.frame()),
            rows.found() || !lookups.isEmpty(),
            lookups.stream().anyMatch(guard -> guard.check().column().isPresent()),
            cleanupAround(delete)));
  }

  private static Optional<Site> cleanupAround(Invocation delete) {
    return Syntax.methodAround(delete.site(), delete.frame()).stream()
        .flatMap(method -> Syntax.handlersAround(delete.site(), method))
        .map(Statement.Catch::body)
        .filter(body -> body.site().contains(delete.site()) && Syntax.alwaysThrows(body))
        .map(Statement::site)
        .findFirst();
  }

  /** Notes that Hibernate runs the queued deletes, if one of them may be from {@code store}. */
  public static void flush(Store store, State state) {
    List<Deletion> queued =
        state.allStatuses(Deletion.class).stream().filter(it -> isQueued(it, state)).toList();
    if (queued.stream().anyMatch(deletion -> deletion.store.mayBe(store))) {
      queued.forEach(deletion -> state.addFact(new Flushed(deletion)));
    }
  }

  /** Returns the preceding delete that removes the row of {@code insert} in a retry. */
  public static Optional<Replacement> before(Invocation insert, Store store, NewRow row) {
    return insert.state().allStatuses(Deletion.class).stream()
        .filter(deletion -> deletion.store.is(store))
        .filter(deletion -> deletion.cleanup.map(Occurrence.of(insert)::isWithin).orElse(true))
        .flatMap(deletion -> replacement(deletion, insert, row).stream())
        .min(
            Comparator.comparing((Replacement each) -> each.evidence.grounds().isEmpty())
                .thenComparing(Replacement::removal));
  }

  private static Optional<Replacement> replacement(
      Deletion deletion, Invocation insert, NewRow row) {
    Match match = deletion.rows.match(row, insert.state());
    if (match == Match.NO) {
      return Optional.empty();
    }
    IdempotencyEvidence evidence =
        new IdempotencyEvidence(
            deletion.site,
            "'%s' deletes the earlier rows".formatted(deletion.call),
            true,
            IdempotencyEvidence.Kind.REPLACEMENT);
    boolean runsInRetry =
        deletion.followsLookup
            || OptionalBranches.around(insert.site(), insert.frame())
                .containsAll(deletion.branches);
    boolean addsToOldRows =
        Computed.operandsOf(insert.arguments(), insert.state())
            .anyMatch(read -> read.store().is(deletion.store));
    return Optional.of(
        new Replacement(
            match == Match.YES
                    && deletion.traced
                    && runsInRetry
                    && !deletion.sparesRows
                    && !addsToOldRows
                ? evidence.giving(PassGrounds.OfCall.REPLACES_ROWS)
                : evidence,
            deletion.call,
            removalAt(insert, deletion)));
  }

  private static Removal removalAt(Invocation insert, Deletion deletion) {
    if (deletion.removal != Removal.AT_FLUSH) {
      return deletion.removal;
    }
    return isQueued(deletion, insert.state())
            && deletion.unit.equals(UnitOfWork.around(insert.frame()))
        ? Removal.AT_FLUSH
        : Removal.AT_ONCE;
  }

  private static boolean isQueued(Deletion deletion, State state) {
    return deletion.removal == Removal.AT_FLUSH
        && deletion.unit.isPresent()
        && !state.allStatuses(Flushed.class).contains(new Flushed(deletion));
  }
}
