package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.Event;
import dev.eoslint.analyzer.checker.machine.Event.Detail;
import dev.eoslint.analyzer.checker.machine.Event.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Counterexample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells what happens to one record in a history, in plain words.
 *
 * @param consumes whether the record comes from a topic, and not from a caller
 */
record Narrative(History history, Step step, int record, Set<Step> marks, boolean consumes) {
  private static final int MOST_STEPS = 9;

  Counterexample tell(Violation.Cause cause) {
    boolean lost = cause.loses();
    List<Counterexample.Step> steps = new ArrayList<>();
    int size = history.events().size();
    int end = lost ? size : history.last(0, size, History.is(Kind.DONE, record, step)) + 1;
    int start = history.first(0, size, History.is(Kind.DELIVERED, record));
    boolean passed = false;
    for (int index = Math.max(0, start); index < end; index++) {
      Event event = history.at(index);
      // Once the offset has passed the record, only what keeps its work from happening matters.
      if (!passed || !lost || event.kind() == Kind.CRASHED || event.kind() == Kind.FAILED) {
        describe(event, index == start, cause)
            .filter(next -> steps.isEmpty() || !steps.get(steps.size() - 1).equals(next))
            .ifPresent(steps::add);
      }
      passed |= event.kind() == Kind.PASSED && event.concerns(record);
    }
    while (steps.size() > MOST_STEPS) {
      steps.remove(MOST_STEPS / 2);
    }
    steps.add(
        new Counterexample.Step(
            Counterexample.Kind.HARM,
            step.site(),
            nounOf(step) + (lost ? " never takes effect" : " has taken effect twice")));
    return new Counterexample(steps);
  }

  static String nounOf(Step step) {
    if (step.action() instanceof Step.Send send) {
      return send.topic().isEmpty() ? "the send" : "the send to '%s'".formatted(send.topic());
    } else if (step.action() instanceof Step.Access access) {
      return access.noun();
    }
    return step.action() == Step.Marker.OBSERVE ? "the processing" : "'%s'".formatted(step.name());
  }

  private Optional<Counterexample.Step> describe(
      Event event, boolean first, Violation.Cause cause) {
    boolean own = event.concerns(record);
    boolean ofStep = own && step.equals(event.step());
    String noun = event.step() == null ? "the database commit" : nounOf(event.step());
    return switch (event.kind()) {
      case DELIVERED ->
          step(
              own,
              first ? Counterexample.Kind.ACTION : Counterexample.Kind.RECOVERY,
              event,
              (consumes ? "the record arrives" : "the method is called") + (first ? "" : " again"));
      case STARTED ->
          action(
              ofStep,
              event,
              noun
                  + (event.detail() == Detail.NONE
                      ? " is started"
                      : " joins the open transaction"));
      case DONE ->
          ofStep
              ? action(!cause.loses(), event, noun + " takes effect")
              : action(
                  own && marks.contains(event.step()), event, "the record is marked as processed");
      case FAILED ->
          step(
              true,
              Counterexample.Kind.FAULT,
              event,
              noun
                  + (own || event.records() == 0 ? "" : " for another record")
                  + (event.detail() == Detail.AFTER_EFFECT
                      ? " reports a failure all the same"
                      : event.detail() == Detail.QUIETLY
                          ? " fails without an exception"
                          : " fails"));
      case CAUGHT ->
          action(
              true,
              event,
              event.detail() == Detail.BY_CONTAINER
                  ? "the error handler skips the record"
                  : "the failure is caught");
      case PASSED ->
          action(
              own,
              event,
              switch (event.detail()) {
                case AUTOMATICALLY -> "auto-commit passes the record";
                case ON_CLOSE -> "closing the consumer commits its offset";
                case BY_CONTAINER ->
                    consumes ? "the record counts as done" : "the method returns normally";
                default -> "an offset past the record is committed";
              });
      case ABORTED ->
          action(
              own || event.detail() == Detail.IN_KAFKA_TRANSACTION,
              event,
              "the transaction is rolled back");
      case SOUGHT ->
          action(own && event.detail() != Detail.BY_CONTAINER, event, "the consumer seeks");
      case FOUND ->
          action(
              own,
              event,
              event.detail() == Detail.BY_OTHER_RECORD
                  ? "the check finds the mark of another record"
                  : cause.loses()
                      ? "the check takes it for a duplicate"
                      : "the earlier write is read");
      case HELD ->
          action(own && cause == Violation.Cause.BUFFERED, event, "the record is kept in memory");
      case SPAWNED -> action(own, event, "its work is handed to another thread");
      case KEY_SHARED -> action(own, event, "a second request has the key of the first");
      case TIMED_OUT -> step(true, Counterexample.Kind.FAULT, event, "the wait times out");
      case STOPPED -> step(true, Counterexample.Kind.FAULT, event, "a shutdown begins");
      case REBALANCED -> step(true, Counterexample.Kind.FAULT, event, "the group rebalances");
      case CRASHED -> step(true, Counterexample.Kind.FAULT, event, "the process stops");
      default -> Optional.empty();
    };
  }

  private static Optional<Counterexample.Step> action(boolean matters, Event event, String text) {
    return step(matters, Counterexample.Kind.ACTION, event, text);
  }

  private static Optional<Counterexample.Step> step(
      boolean matters, Counterexample.Kind kind, Event event, String text) {
    return matters
        ? Optional.of(new Counterexample.Step(kind, event.site(), text))
        : Optional.empty();
  }
}
