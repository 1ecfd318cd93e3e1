package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * A transaction that several threads begin on one producer at the same time.
 *
 * @param begin the {@code beginTransaction} call
 * @param threads what the threads are
 * @param started what starts the threads, or the method that they call
 * @param producer where the one producer is created, if that is seen
 * @param path the calls that lead to {@code begin} from an entry point, outermost first
 * @param explanation the framework's own words for it
 * @param proof how far it is proven that the threads overlap
 */
public record ConcurrentTransaction(
    Site begin,
    Threads threads,
    Site started,
    Optional<Site> producer,
    List<CallStep> path,
    Explanation explanation,
    Proof proof) {

  /** Creates a transaction whose threads overlap, unless they {@code mayTakeTurns}. */
  public ConcurrentTransaction(
      Site begin,
      Threads threads,
      Site started,
      Optional<Site> producer,
      List<CallStep> path,
      Explanation explanation,
      boolean mayTakeTurns) {
    this(
        begin,
        threads,
        started,
        producer,
        path,
        explanation,
        mayTakeTurns ? Proof.UNKNOWN_THREADS : Proof.COMPLETE);
  }

  /** Creates a transaction whose threads are known to overlap. */
  public ConcurrentTransaction(
      Site begin,
      Threads threads,
      Site started,
      Optional<Site> producer,
      List<CallStep> path,
      Explanation explanation) {
    this(begin, threads, started, producer, path, explanation, false);
  }

  /** What several threads are. */
  public enum Threads {
    /** Tasks that a loop of the application starts. */
    TASKS,
    /** Threads of a server, each with a request. */
    REQUESTS,
    /** Threads of one listener container. */
    LISTENERS
  }

  /** Copies the path. */
  public ConcurrentTransaction {
    path = List.copyOf(path);
  }
}
