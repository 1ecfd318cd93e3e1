package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.model.Counterexample.Kind.ACTION;
import static dev.eoslint.analyzer.model.Counterexample.Kind.FAULT;
import static dev.eoslint.analyzer.model.Counterexample.Kind.HARM;
import static dev.eoslint.analyzer.model.Counterexample.Kind.RECOVERY;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Writes the counterexample that users read. It turns each event that {@link CounterexampleEvents}
 * has selected into a sentence with a source location, and ends with the call that is lost or
 * repeated.
 */
final class Narrative {
  private final Harm harm;
  private final Cause cause;
  private final Collection<Step> calls;
  private final boolean consumes;
  private final CallNames names = new CallNames();
  private final List<Counterexample.Step> steps = new ArrayList<>();
  private boolean arrived;
  private boolean ended;
  private boolean marked;

  /**
   * Prepares one counterexample.
   *
   * @param calls the steps of the run, which give a commit its name
   * @param consumes whether the record comes from a topic, and not from a caller
   */
  Narrative(Harm harm, Collection<Step> calls, boolean consumes) {
    this.harm = harm;
    this.cause = harm.blame().cause();
    this.calls = calls;
    this.consumes = consumes;
  }

  /**
   * Tells the events and then the harm.
   *
   * @param lateMark the write that would have stopped a repetition, had it happened in time
   */
  Counterexample tell(List<RunEvent> selected, Optional<Step> lateMark) {
    selected.forEach(this::describe);
    lateMark
        .filter(any -> selected.get(selected.size() - 1).kind() == Kind.DELIVERED)
        .ifPresent(mark ->
            add(
                ACTION,
                mark.site(),
                "the check lets it pass, since "
                    + names.of(mark)
                    + " has not recorded it as done"));
    if (!cause.loses() && steps.stream().allMatch(step -> step.kind() == ACTION)) {
      add(ACTION, harm.step().site(), "the code makes the call again for the same record");
    }
    add(HARM, harm.step().site(), names.of(harm.step()) + outcome());
    return new Counterexample(steps);
  }

  private String outcome() {
    if (cause == Cause.HANDLED_IN_TRANSACTION) {
      return " takes effect although the rest of the processing has failed";
    }
    return cause.loses() ? " never takes effect" : " takes effect a second time";
  }

  private void add(Counterexample.Kind kind, Site site, String text) {
    steps.add(new Counterexample.Step(kind, site, text));
  }

  private void describe(RunEvent event) {
    Site site = event.site();
    switch (event.kind()) {
      case DELIVERED -> delivery(event);
      case STARTED -> started(event);
      case DONE -> done(event);
      case FAILED -> add(FAULT, site, failure(event));
      case CAUGHT -> add(ACTION, site, handling(event));
      case PASSED -> add(ACTION, site, commit(event) + omission());
      case ABORTED -> add(ACTION, site, "the transaction is rolled back");
      case SOUGHT -> add(cause.loses() ? RECOVERY : ACTION, site, seek(site));
      case FOUND -> add(ACTION, site, finding(event));
      case HELD -> held(site);
      case SPAWNED -> add(ACTION, site, "processing continues on another thread");
      case LEFT -> add(ACTION, site, "the code skips the record");
      case KEY_SHARED -> add(ACTION, site, "two different requests get the same idempotency key");
      case TIMED_OUT -> add(FAULT, site, "the wait times out");
      case REFUSED -> add(FAULT, site, "the lock or permit is not free");
      case STOPPED -> add(FAULT, site, "a shutdown begins");
      case REBALANCED -> add(FAULT, site, "the group rebalances");
      case CRASHED -> add(FAULT, site, "the process stops");
      case ENDED -> ended = true;
      default -> throw new IllegalArgumentException("No plot has such an event: " + event.kind());
    }
  }

  private void delivery(RunEvent event) {
    String arrives = consumes ? "the record arrives" : "the method is called";
    if (!event.concerns(harm.record())) {
      add(ACTION, event.site(), "the next poll does not return the record again");
    } else if (arrived) {
      add(RECOVERY, event.site(), arrives + (ended ? " again after a restart" : " again"));
    } else {
      add(ACTION, event.site(), arrives);
      arrived = true;
    }
  }

  private void started(RunEvent event) {
    if (cause == Cause.SHARED_KEY && !event.concerns(harm.record())) {
      done(event);
    } else {
      add(
          ACTION,
          event.site(),
          nameOf(event)
              + (event.detail() == Detail.NONE ? " is started" : " joins the open transaction"));
    }
  }

  private void done(RunEvent event) {
    if (!cause.loses()) {
      add(ACTION, event.site(), nameOf(event) + " takes effect");
      if (cause == Cause.OFFSET_LEFT_OUT) {
        add(ACTION, harm.blame().site(), "the transaction commits without the record's offset");
      }
      return;
    }

    String whose = event.concerns(harm.record()) ? subject() : "another record";
    add(ACTION, event.site(), nameOf(event) + " marks " + whose + " as done");
    marked = true;
    if (cause == Cause.INVERTED_CHECK) {
      add(ACTION, event.site(), "the code mistakes this first delivery for a duplicate");
    }
  }

  private void held(Site site) {
    boolean isMark = cause == Cause.MARKED_EARLY || cause == Cause.SHARED_KEY;
    add(
        ACTION,
        site,
        isMark ? "the code marks the record as done, in memory" : "the record is kept in memory");
    marked |= isMark;
  }

  private String failure(RunEvent event) {
    boolean own = event.records() == 0 || event.concerns(harm.record());
    String call = nameOf(event);
    String whose = own ? "" : " for another record";
    if (event.detail() == Detail.AFTER_EFFECT) {
      return call + " reports a failure" + whose + ", although it has taken effect";
    }
    long attempts =
        harm.history().events().stream()
            .filter(History.is(Kind.FAILED))
            .filter(other -> other.site().equals(event.site()))
            .filter(other -> other.records() == event.records())
            .count();
    if (attempts > 1 && own) {
      return call + " keeps failing";
    }
    boolean second = steps.stream().anyMatch(step -> step.kind() == FAULT);
    String fails = call + (second && own ? " also fails" : " fails") + whose;
    return event.detail() == Detail.QUIETLY ? fails + manner(event) : fails;
  }

  /** Says how a failure shows that the call itself does not throw. */
  private String manner(RunEvent failure) {
    Step step = failure.step();
    if (step == null || !(step.action() instanceof Step.Send)) {
      return " with an error status";
    }
    History history = harm.history();
    int failed = history.events().indexOf(failure);
    // After another failure or delivery, an exception may have another cause.
    int end = history.next(failed, History.is(Kind.FAILED).or(History.is(Kind.DELIVERED)));
    int noticed = history.first(failed, end, History.is(Kind.NOTICED));
    if (noticed < 0) {
      return " in the background";
    }
    return history.at(noticed).detail() == Detail.BY_WAITING
        ? ", and waiting for its result throws an exception"
        : ", so its transaction fails with an exception";
  }

  private static String handling(RunEvent event) {
    return switch (event.detail()) {
      case BY_CONTAINER -> "the error handler skips the record";
      case BY_RECOVERER -> "the recovery code does not save the record";
      case IN_KAFKA_TRANSACTION -> "the error handler lets the transaction commit";
      default -> "the failure is caught";
    };
  }

  private String commit(RunEvent event) {
    return switch (event.detail()) {
      case AUTOMATICALLY -> "auto-commit moves the committed offset past the record";
      case ON_CLOSE -> "closing the consumer commits an offset past the record";
      case BY_CONTAINER ->
          consumes ? "the record's offset is committed" : "the method returns normally";
      default ->
          callAt(event.site())
              .map(call -> call + " moves the committed offset past the record")
              .orElse("an offset past the record is committed");
    };
  }

  /** Where no event shows why the work is missing, the commit has to say it. */
  private String omission() {
    if (!arrived) {
      return ", before the code has received it";
    }
    return steps.size() == 1 ? ", although it is not fully processed" : "";
  }

  private String seek(Site site) {
    return callAt(site).orElse("the consumer")
        + (cause.loses() ? " resumes past the record" : " goes back to the record");
  }

  private String finding(RunEvent event) {
    String check = event.step() == null ? "the check" : nameOf(event);
    if (event.detail() == Detail.BY_OTHER_RECORD) {
      return check + " finds that record's entry under the same key";
    } else if (event.detail() == Detail.REMOVED) {
      return "the first attempt has removed the entry, so the processing is skipped";
    } else if (event.detail() == Detail.GUESSED) {
      return "the condition sees what the first attempt has written, so the processing is skipped";
    }

    return check
        + (marked ? " finds that entry" : " finds the entry of the first attempt")
        + ", so "
        + subject()
        + " is skipped as a duplicate";
  }

  private String subject() {
    return consumes ? "the record" : "the operation";
  }

  private String nameOf(RunEvent event) {
    return event.step() == null ? "the database commit" : names.of(event.step());
  }

  private Optional<String> callAt(Site site) {
    return calls.stream()
        .filter(call -> call.action() instanceof Step.Client && call.site().equals(site))
        .findFirst()
        .map(names::of);
  }
}
