package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.checker.History.is;
import static dev.eoslint.analyzer.checker.History.with;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the root cause of a loss or duplicate. Given the events of a run in which {@code step} is
 * lost or repeated for a record, it picks the event to blame, such as an early offset commit or a
 * {@code catch} that swallows a failure, and names its {@link Violation.Cause}.
 */
record Diagnosis(History history, Step step, int record) {
  /** A cause, and its places as {@link Violation} has them. */
  record Blame(Cause cause, Site site, Site other) {}

  private Blame blame(Cause cause, int event, int other) {
    return new Blame(
        cause, history.at(event).site(), other < 0 ? step.site() : history.at(other).site());
  }

  private Blame blameWithItsOther(Cause cause, RunEvent event) {
    return new Blame(cause, event.site(), Objects.requireNonNullElse(event.other(), step.site()));
  }

  Blame ofLoss() {
    int size = history.events().size();
    int passed = history.last(0, size, is(Kind.PASSED, record));
    int end = passed < 0 ? size : passed;
    int delivered = history.last(0, end, is(Kind.DELIVERED, record));
    int found = history.first(delivered, end, is(Kind.FOUND, record));
    boolean attempted =
        history.first(delivered, end, event -> step.equals(event.step()) && event.concerns(record))
            >= 0;
    int dropped =
        history.first(delivered, end, is(Kind.CAUGHT, record).and(with(Detail.BY_CONTAINER)));
    if (dropped >= 0) {
      return blame(Cause.DROPPED, dropped, history.last(delivered, dropped, is(Kind.FAILED)));
    } else if (found >= 0 && !attempted && history.at(found).detail() == Detail.BY_OTHER_RECORD) {
      return blameWithItsOther(Cause.SHARED_KEY, history.at(found));
    } else if (found >= 0
        && !attempted
        && history.first(0, delivered, is(Kind.DELIVERED, record)) >= 0) {
      return blameWithItsOther(Cause.MARKED_EARLY, history.at(found));
    } else if (found >= 0
        && failsBetweenMarkAndCheck(delivered, found)
        && history.first(found, end, is(Kind.FAILED).or(is(Kind.STARTED, record, step))) < 0) {
      return blameWithItsOther(Cause.MARKED_EARLY, history.at(found));
    }
    int commit = passed < 0 ? Math.max(0, delivered) : passed;
    return unfinished(delivered, end, commit)
        .or(() -> afterFailure(delivered, end, commit))
        .orElseGet(() -> withoutFailure(delivered, end, commit));
  }

  /** What a collection only gets after the failure is no mark that was set too early. */
  private boolean failsBetweenMarkAndCheck(int delivered, int found) {
    int marked =
        history.first(
            delivered,
            found,
            is(Kind.HELD).and(event -> event.site().equals(history.at(found).other())));
    return history.first(Math.max(delivered, marked), found, is(Kind.FAILED)) >= 0;
  }

  /**
   * Work that has begun on another thread or in a transaction, and has not failed by the commit.
   */
  private Optional<Blame> unfinished(int delivered, int end, int commit) {
    int timedOut = history.first(delivered, end, is(Kind.TIMED_OUT));
    if (timedOut >= 0 && history.first(timedOut, end, is(Kind.CAUGHT)) >= 0) {
      return Optional.empty();
    }
    int sent = history.last(delivered, end, is(Kind.STARTED, record, step).and(with(Detail.NONE)));
    if (sent >= 0 && history.first(sent, end, is(Kind.FAILED, record)) < 0) {
      return Optional.of(blame(Cause.UNCONFIRMED_SEND, sent, commit));
    }
    if (history.first(
                delivered,
                end,
                is(Kind.FAILED).or(is(Kind.ABORTED, record).and(with(Detail.IN_KAFKA_TRANSACTION))))
            >= 0
        || (history.first(delivered, end, is(Kind.CAUGHT)) >= 0
            && history.first(delivered, end, is(Kind.ABORTED, record)) >= 0)) {
      return Optional.empty();
    }
    int started = history.last(delivered, end, is(Kind.STARTED, record, step));
    int spawned = history.last(delivered, end, is(Kind.SPAWNED, record).and(with(Detail.NONE)));
    if (started >= 0 && history.at(started).detail() == Detail.IN_DATABASE_TRANSACTION) {
      return Optional.of(
          new Blame(
              Cause.COMMIT_IN_DATABASE_TRANSACTION,
              history.at(commit).site(),
              Objects.requireNonNull(history.at(started).other())));
    } else if (started >= 0) {
      return Optional.of(blame(Cause.EARLY_COMMIT, commit, -1));
    }
    spawned =
        spawned < 0
            ? history.last(
                delivered,
                end,
                is(Kind.SPAWNED).and(with(Detail.NONE)).and(event -> event.records() == 0))
            : spawned;
    if (spawned >= 0
        && step.lazy()
        && step.action() instanceof Step.Send
        && history.at(commit).other() == null) {
      return Optional.of(new Blame(Cause.UNCONFIRMED_SEND, step.site(), history.at(commit).site()));
    }
    return spawned < 0
        ? Optional.empty()
        : Optional.of(
            blame(
                history.at(commit).other() == null ? Cause.HAND_OFF : Cause.OUT_OF_ORDER,
                spawned,
                commit));
  }

  private Optional<Blame> afterFailure(int delivered, int end, int commit) {
    int failed = history.last(delivered, end, is(Kind.FAILED, record));
    failed = failed < 0 ? history.last(delivered, end, is(Kind.FAILED)) : failed;
    int aborted =
        history.last(delivered, end, is(Kind.ABORTED).and(with(Detail.IN_KAFKA_TRANSACTION)));
    int caught =
        failed < 0 ? history.last(delivered, end, is(Kind.CAUGHT)) : handlerOf(failed, end);
    boolean committedByConsumer = history.at(commit).detail() != Detail.IN_KAFKA_TRANSACTION;
    // A listener does not seek: its container would have, had the failure reached it.
    if (caught > aborted && history.at(commit).detail() == Detail.BY_CONTAINER) {
      aborted = -1;
    }
    int next = history.first(aborted, history.next(aborted, is(Kind.CRASHED)), is(Kind.DELIVERED));
    if (caught >= 0 && history.at(caught).detail() == Detail.BY_CONTAINER) {
      return Optional.of(blame(Cause.DROPPED, caught, failed));
    } else if (aborted >= 0
        && (!committedByConsumer
            || (next >= 0
                && (next < end || history.first(aborted, end, is(Kind.SOUGHT, record)) < 0)))) {
      return Optional.of(blame(Cause.NOT_REWOUND, aborted, next < 0 ? delivered : next));
    } else if (failed < 0 && caught < 0) {
      return aborted < 0
          ? Optional.empty()
          : Optional.of(blame(Cause.COMMIT_AFTER_FAILURE, commit, -1));
    }
    int task = history.last(failed, end, is(Kind.TASK_FAILED));
    if (caught >= 0
        && aborted < 0
        && endsNormally(caught)
        && (history.at(caught).detail() != Detail.AROUND_LOOP
            || history.first(caught, end, is(Kind.DELIVERED)) >= 0)) {
      Cause cause =
          history.at(caught).detail() == Detail.BY_RECOVERER
              ? Cause.NOT_RECOVERED
              : committedByConsumer ? Cause.SWALLOWED : Cause.SWALLOWED_IN_TRANSACTION;
      return Optional.of(blame(cause, caught, failed));
    } else if (history.first(failed, end, is(Kind.NOTICED)) >= 0 || caught >= 0) {
      return Optional.of(blame(Cause.COMMIT_AFTER_FAILURE, commit, failed));
    } else if (task >= 0) {
      return Optional.of(
          blame(
              history.at(commit).other() == null ? Cause.HAND_OFF : Cause.OUT_OF_ORDER,
              task,
              commit));
    }
    RunEvent failure = history.at(failed);
    // Code that throws on an error status has not ignored it, although closing the consumer
    // commits.
    if (failure.detail() == Detail.QUIETLY
        && failure.step() != null
        && (failure.step().action() instanceof Step.Send
            || history.at(commit).detail() != Detail.ON_CLOSE)) {
      return Optional.of(
          blame(
              failure.step().action() instanceof Step.Send
                  ? Cause.UNCONFIRMED_SEND
                  : Cause.IGNORED_STATUS,
              failed,
              commit));
    }
    return Optional.of(blame(Cause.COMMIT_AFTER_FAILURE, commit, failed));
  }

  /**
   * A handler that swallows a failure is its last. Those that run later are there for another
   * failure, or for a {@code try} that only began after this one.
   */
  private int handlerOf(int failed, int end) {
    int until = Math.min(end, history.next(failed, is(Kind.FAILED)));
    int own =
        history.last(failed, until, is(Kind.CAUGHT).and(with(Detail.WITHOUT_FAILURE).negate()));
    return own >= 0 && endsNormally(own) ? own : history.last(failed, end, is(Kind.CAUGHT));
  }

  private boolean endsNormally(int caught) {
    Site handler = history.at(caught).site();
    int next =
        history.first(
            caught + 1,
            history.events().size(),
            event ->
                event.kind() == Kind.DELIVERED
                    || event.kind() == Kind.ENDED
                    || (event.kind() == Kind.HANDLED && event.site().equals(handler)));
    return next >= 0 && history.at(next).kind() == Kind.HANDLED;
  }

  private Blame withoutFailure(int delivered, int end, int commit) {
    int size = history.events().size();
    int held = history.first(delivered, end, is(Kind.HELD, record));
    int later = history.first(end, size, is(Kind.DONE, record, step));
    int refused = history.first(delivered, end, is(Kind.REFUSED, record));
    boolean nextPollFirst =
        later < 0
            || history.first(delivered + 1, later, is(Kind.DELIVERED)) >= 0
            || history.at(commit).detail() != Detail.NONE;
    if (held >= 0 && nextPollFirst) {
      return blame(Cause.BUFFERED, held, commit);
    } else if (refused >= 0 && later < 0) {
      return blame(Cause.REFUSED, refused, commit);
    }
    return later >= 0
        ? blame(Cause.EARLY_COMMIT, commit, -1)
        : blame(Cause.UNPROCESSED, commit, delivered < 0 ? -1 : jumpOr(delivered, end));
  }

  private int jumpOr(int delivered, int end) {
    int jump = history.first(delivered, end, is(Kind.LEFT));
    return jump < 0 ? delivered : jump;
  }

  /** Returns why the step has happened more often than it does without faults. */
  Blame ofRepetition() {
    int size = history.events().size();
    int first = history.first(0, size, is(Kind.DONE, record, step));
    int last = history.last(0, size, is(Kind.DONE, record, step));
    // A running total is sent anew with each further record, which is no retry of the first send.
    if ((history.at(last).records() & ~history.at(first).records()) != 0
        && history.first(first, last, is(Kind.DELIVERED, record).or(is(Kind.REBALANCED))) < 0) {
      return blame(Cause.REDELIVERED, first, -1);
    }
    boolean repeatedCommit =
        history.first(first, last, is(Kind.FAILED).and(with(Detail.AFTER_EFFECT))) >= 0
            && history.first(first, last, is(Kind.DELIVERED, record)) < 0;
    if (repeatedCommit && history.at(first).detail() == Detail.IN_KAFKA_TRANSACTION) {
      return blame(
          Cause.RECOMMITTED, Math.max(first, history.first(first, last, is(Kind.CAUGHT))), first);
    } else if (repeatedCommit || history.at(first).detail() != Detail.IN_KAFKA_TRANSACTION) {
      return blame(Cause.REDELIVERED, first, -1);
    }
    int restart =
        history.first(first, last, is(Kind.CRASHED).or(is(Kind.REBALANCED)).or(is(Kind.ENDED)));
    int sought = history.last(0, last, is(Kind.SOUGHT, record));
    if (history.first(first, last, is(Kind.DELIVERED, record)) < 0
        && history.first(0, last, is(Kind.REBALANCED)) >= 0) {
      return blame(Cause.REASSIGNED, history.last(0, last, is(Kind.REBALANCED)), -1);
    } else if (history.first(first, last, is(Kind.DELIVERED, record)) < 0) {
      return blame(Cause.RETRIED_IN_TRANSACTION, first, history.last(0, last, is(Kind.FAILED)));
    } else if (restart < 0 && sought >= 0) {
      return blame(Cause.REPLAYED, sought, -1);
    }
    return new Blame(
        Cause.OFFSET_LEFT_OUT,
        Objects.requireNonNullElse(history.at(first).other(), step.site()),
        step.site());
  }
}
