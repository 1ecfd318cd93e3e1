package dev.eoslint.analyzer.checker.program;

import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * Describes what a framework's proxy or template does around a piece of code, as for
 * {@code @Transactional}, {@code @Retryable} or {@code @Async}. The model checker simulates that
 * behavior when it runs the code.
 */
public sealed interface AroundAdvice {
  Site site();

  /**
   * Runs the code in a transaction.
   *
   * @param manager tells databases apart; empty for the default one
   * @param rollbackFor the checked exceptions that roll back, beside all unchecked ones
   * @param noRollbackFor the exceptions that commit all the same
   */
  record Transaction(
      Site site,
      Resource resource,
      Propagation propagation,
      String manager,
      List<String> rollbackFor,
      List<String> noRollbackFor)
      implements AroundAdvice {}

  /** What a transaction covers. */
  enum Resource {
    DATABASE,
    KAFKA
  }

  /** What becomes of a transaction that is already open. */
  enum Propagation {
    JOIN,
    /** Joins it, and does not mark it for rollback on a failure. */
    JOIN_WITHOUT_MARK,
    /** Joins it, and opens none otherwise. */
    JOIN_IF_OPEN,
    /** Sets a savepoint in it, to which a failure rolls back. */
    NESTED,
    NEW,
    SUSPEND
  }

  /**
   * Runs the code again when it throws.
   *
   * @param recoveries one of them runs when no attempt is left
   * @param notRecoverable the exceptions that none of them gets
   */
  record Retry(Site site, Attempts attempts, List<Recovery> recoveries, List<String> notRecoverable)
      implements AroundAdvice {}

  /**
   * How often, and for which failures, code runs.
   *
   * @param count the first one included
   * @param retryFor empty for all exceptions
   * @param seesCauses whether both lists also apply to the causes of an exception
   * @param certain whether only the lists decide; a policy that is not read may exclude more
   */
  record Attempts(
      int count,
      long backOffMillis,
      List<String> retryFor,
      List<String> noRetryFor,
      boolean seesCauses,
      Watched watched,
      boolean certain) {
    public static final Attempts ONE = of(1, 0, Watched.CALL_AND_CHAIN);

    /** What a template is taken to do, whose policy is not read. */
    public static final Attempts USUAL = of(3, 0, Watched.CALL).certainIf(false);

    /** Returns attempts for any exception. */
    public static Attempts of(int count, long backOffMillis, Watched watched) {
      return new Attempts(
          count, backOffMillis, List.of(), List.of(), false, watched, /* certain= */ true);
    }

    /** Returns these attempts, with the answer to whether their whole policy is known. */
    public Attempts certainIf(boolean known) {
      return new Attempts(count, backOffMillis, retryFor, noRetryFor, seesCauses, watched, known);
    }
  }

  /**
   * Which failures trigger a retry: those of the call, or of the future or chain that it returns.
   */
  enum Watched {
    CALL,
    /** Also that of a reactive chain which the call returns. */
    CALL_AND_CHAIN,
    /** Only that of the returned future. What the call throws reaches the caller at once. */
    FUTURE,
    /** That of the returned future, which also fails with what the call throws. */
    CALL_AS_FUTURE
  }

  /**
   * A method that gets the arguments of the one that has failed.
   *
   * @param position where it takes the exception among them; -1 if it does not
   * @param ofOutage whether {@code exception} is a library's, which an outage may throw
   */
  record Recovery(Routine routine, String exception, int position, boolean ofOutage) {}

  /** Gives the failure of a library call to the code that the call was seen to run besides. */
  record Fallback(Site site) implements AroundAdvice {}

  /** Runs the code as a task of a thread pool. */
  record Async(Site site) implements AroundAdvice {}

  /**
   * Runs the code once the open database transaction has committed.
   *
   * @param logsFailure whether its failure is only logged, and does not reach the caller
   */
  record AfterCommit(Site site, boolean logsFailure) implements AroundAdvice {}

  /** Runs the code as the last part of the open database transaction, if that is to commit. */
  record BeforeCommit(Site site) implements AroundAdvice {}
}
