package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.SynchronizedTransactions;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records the aspects, callbacks and functions that may have an effect in a Kafka transaction
 * without having been run, so that each gets an outcome.
 */
public record AttachedWork(FlowCode code, FactCollector facts) {

  private record AnnotationUse(String name, Site place) {}

  public void record() {
    code.events(event -> event.what() instanceof Event.Attached)
        .forEach(event -> event.as(Event.Attached.class).ifPresent(each -> record(each, event)));
  }

  private void record(Event.Attached attached, Event event) {
    if (attached.work().isEmpty() || attached.place().library().isPresent()) {
      return;
    }
    List<Site> begins = beginsAround(event);
    if (!begins.isEmpty()
        && !isArgumentOfEffect(attached, event)
        && BlindSpots.matters(attached, event, code)) {

      facts.see(
          new UnreadCall(
              placeOf(attached),
              attached.work().get() + " may run in a transaction, and was not followed.",
              "Check that it is safe to repeat, and suppress 'not-checked' there.",
              /* inProcess= */ false,
              begins,
              Optional.empty()));
    }
  }

  /**
   * Returns where to review it. All uses of an annotation run the same code, so the first stands
   * for them.
   */
  private Site placeOf(Event.Attached attached) {
    attached.annotation().ifPresent(name -> facts.see(new AnnotationUse(name, attached.place())));
    return facts.seen(AnnotationUse.class).stream()
        .filter(use -> attached.annotation().filter(use.name()::equals).isPresent())
        .map(AnnotationUse::place)
        .findFirst()
        .orElse(attached.place());
  }

  /**
   * Returns whether the code is an argument of a call that has its own outcome, such as a
   * statement's setter.
   */
  private boolean isArgumentOfEffect(Event.Attached attached, Event event) {
    return event.site().contains(attached.place())
        && code.has(other ->
            other.site().equals(event.site())
                && (other.what() instanceof Event.Judged
                    || other
                        .as(Event.Unseen.class)
                        .filter(call -> call.risk().isWork(true))
                        .isPresent()));
  }

  private List<Site> beginsAround(Event event) {
    return Stream.of(
            Stream.concat(Stream.of(event.frame()), event.starters().stream())
                .flatMap(frame -> frame.scopes(ScopeFact.class))
                .map(ScopeFact::begin),
            facts
                .synchronizedTransactions()
                .beginsAmong(SynchronizedTransactions.boundariesAround(event.frame()))
                .stream(),
            code.beginBefore(event).map(Event::site).stream(),
            listenerThatRepeats(event).stream())
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** Returns the transactional listener of an event in a task, which each retry starts again. */
  private Optional<Site> listenerThatRepeats(Event event) {
    boolean repeats =
        event.frame().detachments() > 0
            && code.flow().origin().kind() == Flow.Kind.LISTENER
            && code.isTransactional();
    return repeats ? Optional.of(code.flow().entry()) : Optional.empty();
  }
}
