package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * Something wrong in what a poll loop does with positions and offsets.
 *
 * @param kind what is wrong
 * @param site the call that is wrong
 * @param other the call that it is wrong together with
 * @param path the calls that lead to {@code site} from an entry point, outermost first
 * @param explanation the framework's own words for it
 * @param afterCommit whether a consumer's commit beside a transaction comes after that has
 *     committed
 */
public record PollingFault(
    Kind kind,
    Site site,
    Site other,
    List<CallStep> path,
    Explanation explanation,
    boolean afterCommit) {

  /** Creates a fault of a plain consumer. */
  public PollingFault(Kind kind, Site site, Site other, List<CallStep> path) {
    this(kind, site, other, path, Explanation.NONE, false);
  }

  /** Copies the path. */
  public PollingFault {
    path = List.copyOf(path);
  }

  /** What is wrong. */
  public enum Kind {
    /**
     * The transaction was aborted at {@code site}, and at {@code other} the same consumer polls on
     * past the records of that transaction.
     */
    POLLS_ON_AFTER_ABORT,
    /**
     * The consumer commits at {@code site} what the transaction that is begun at {@code other}
     * processes.
     */
    COMMITS_BESIDE_TRANSACTION,
    /**
     * The consumer commits its position at {@code site}, as a rebalance listener or after the poll
     * loop, also where the transaction that is begun at {@code other} and processes its records is
     * not committed.
     */
    COMMITS_UNCOMMITTED,
    /**
     * The offset made at {@code site} is that of the last record, not the next one, and is
     * committed at {@code other}.
     */
    OFFSET_OF_LAST_RECORD,
    /**
     * Code that stands between the consumer and the application, the class at {@code other}, makes
     * records anew at {@code site} without the offsets that follow them.
     */
    NEXT_OFFSETS_DROPPED,
    /** The commit at {@code site} covers the records that the poll at {@code other} discards. */
    COMMITS_DISCARDED_RECORDS,
    /**
     * The comparison at {@code site} waits for a record just before the end offset. The consumer is
     * created at {@code other}.
     */
    WAITS_FOR_END_OFFSET,
    /**
     * The seek at {@code site} goes to the offset after the last record, even if the last poll had
     * none. The consumer is created at {@code other}.
     */
    SEEKS_BEFORE_EACH_POLL
  }
}
