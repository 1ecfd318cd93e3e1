package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.Selection;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call whose result may show that a record was already processed.
 *
 * @param path the calls that lead to it, which tell the callers of a shared helper apart
 * @param call class and method, for messages
 * @param column the one column that is read, if it is not the row as a whole
 * @param constant what the column is compared with; the result then says whether they are equal
 * @param condition the finder's name or the query's condition, for a lookup by state
 */
public record Check(
    Site site,
    List<CallStep> path,
    String call,
    Store store,
    Kind kind,
    Optional<String> column,
    Optional<String> constant,
    String condition,
    Selection selection) {

  /** How the result of a second attempt comes to differ from the first. */
  public enum Kind {
    /** A read by key: it differs only if the processing writes the store. */
    LOOKUP,
    /** A read by status or version: an update can make the row appear or disappear. */
    STATE_LOOKUP,
    /** A read of a collaborator without source: it differs once that one has got a command. */
    UNSEEN_LOOKUP,
    /** A write that succeeds only once, such as an insert-if-absent. */
    CLAIM,
    /** The writes cannot be followed, so they are assumed to happen. */
    UNTRACKED
  }

  public static Check of(Kind kind, String call, Store store, Invocation invocation) {
    return new Check(
        invocation.site(),
        invocation.frame().path(),
        call,
        store,
        kind,
        Optional.empty(),
        Optional.empty(),
        "",
        Selection.UNKNOWN);
  }

  /** Returns the lookup that selects its rows by {@code condition}. */
  public static Check lookup(String condition, String call, Store store, Invocation invocation) {
    boolean byState = IdempotencyNames.isStatus(condition);
    return new Check(
        invocation.site(),
        invocation.frame().path(),
        call,
        store,
        byState ? Kind.STATE_LOOKUP : Kind.LOOKUP,
        Optional.empty(),
        Optional.empty(),
        byState ? condition : "",
        Selection.UNKNOWN);
  }

  public Check selecting(Selection rows) {
    return new Check(site, path, call, store, kind, column, constant, condition, rows);
  }

  /** Returns the check of one column of the row that this check loaded. */
  public Check ofColumn(String name, Kind columnKind) {
    return new Check(
        site,
        path,
        call,
        store,
        columnKind,
        Optional.of(name),
        Optional.empty(),
        condition,
        selection);
  }

  public Check comparedWith(String value) {
    return new Check(
        site, path, call, store, kind, column, Optional.of(value), condition, selection);
  }

  /**
   * Returns whether setting a column can change which rows a lookup by state selects. A native
   * query may have another name for a field, so one that is named like a status always can.
   */
  boolean selectsBy(String name) {
    // A bare name such as findPendingJobs stands for a query that is written elsewhere.
    boolean finder = condition.strip().chars().allMatch(Character::isJavaIdentifierPart);
    boolean hidesCriteria = finder && !condition.contains("By");
    String words = Words.joined(condition);
    String field = Store.normalised(BeanProperties.withoutFlagPrefix(name));
    return kind == Kind.STATE_LOOKUP
        && (hidesCriteria || words.contains(field) || (!finder && IdempotencyNames.isStatus(name)));
  }

  /** Returns whether this lookup selects by {@code field} alone, as {@code findByToken} does. */
  public boolean findsBy(String field) {
    return kind == Kind.LOOKUP && Words.joined(call).endsWith("by" + Words.joined(field));
  }

  /** Returns whether it reads a store that is seen, by key or by status. */
  boolean isLookup() {
    return kind == Kind.LOOKUP || kind == Kind.STATE_LOOKUP;
  }

  public boolean readsSameRowAs(Check other) {
    return site.equals(other.site) && path.equals(other.path);
  }

  // The generated methods are slow under Java's first compiler, and each read of an entity runs
  // these.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Check check
        && readsSameRowAs(check)
        && kind == check.kind
        && column.equals(check.column)
        && constant.equals(check.constant)
        && condition.equals(check.condition)
        && selection.equals(check.selection)
        && call.equals(check.call)
        && store.equals(check.store);
  }

  @Override
  public int hashCode() {
    return (site.hashCode() * 31 + path.hashCode()) * 31 + column.hashCode();
  }
}
