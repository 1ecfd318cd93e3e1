package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A hand-written consumer loop, such as {@code while (running) { process(consumer.poll(timeout));
 * }}. It finds the loop that belongs to a poll, and tells which recorded events happen in it.
 *
 * @param polls each visit of a call that polls, at least one
 * @param site the loop; empty if no loop in the sources repeats the poll
 * @param path the calls that lead to the loop
 */
public record PollLoop(List<Event> polls, Optional<Site> site, List<CallStep> path) {

  /**
   * Returns the innermost loop around {@code poll} that commits its records, or else works on them,
   * or else reads them. A loop inside it may only gather several polls into a batch.
   */
  static PollLoop around(Event poll, List<Event> events) {
    List<Site> loops = new ArrayList<>(poll.frame().loops());
    Collections.reverse(loops);
    List<PollLoop> candidates = loops.stream().map(loop -> at(loop, poll)).toList();
    List<PollLoop> onRecords =
        candidates.stream().filter(loop -> loop.holdsAny(events, PollLoop::isOnRecords)).toList();
    Predicate<Event> works = event -> event.order() > poll.order() && event.isWorkOrUnseenWork();
    return Stream.of(
            onRecords.stream().filter(loop -> loop.holdsAny(events, loop::isCommit)),
            onRecords.stream().filter(loop -> loop.holdsAny(events, works)),
            onRecords.stream())
        .flatMap(innermostFirst -> innermostFirst)
        .findFirst()
        .or(() -> candidates.stream().findFirst())
        .orElseGet(() -> new PollLoop(List.of(poll), Optional.empty(), poll.frame().path()));
  }

  private static PollLoop at(Site loop, Event poll) {
    List<CallStep> path =
        poll.frame().path().stream().takeWhile(call -> !loop.contains(call.site())).toList();
    return new PollLoop(List.of(poll), Optional.of(loop), path);
  }

  public static boolean isOnRecords(Event event) {
    return event.what() == Event.Plain.READS_RECORD
        || event.what() == Event.Plain.ENQUEUES
        || event.isWork();
  }

  public Event poll() {
    return polls.get(0);
  }

  public Optional<ClientFact> consumer() {
    return poll().as(Event.ClientCall.class).flatMap(Event.ClientCall::client);
  }

  /** Returns whether {@code event} is a call of this loop's consumer. */
  public boolean isOfConsumer(Event event) {
    return event.what() instanceof Event.ClientCall call
        && polls.stream()
            .flatMap(poll -> poll.as(Event.ClientCall.class).stream())
            .anyMatch(poll -> poll.object() == call.object());
  }

  public boolean isCommit(Event event) {
    return event.calls("commitSync", "commitAsync") && isOfConsumer(event);
  }

  private boolean holdsAny(List<Event> events, Predicate<Event> test) {
    return events.stream().anyMatch(event -> test.test(event) && holds(event, event.frame()));
  }

  /** Returns whether both are one loop, whichever consumers poll in it. */
  boolean isSameCode(PollLoop other) {
    return site.equals(other.site)
        && path.equals(other.path)
        && (site.isPresent() || poll().site().equals(other.poll().site()));
  }

  /** Each round of an outer loop can create the consumer anew. */
  boolean hasSameConsumer(PollLoop other) {
    return (consumer().isPresent()
            || poll().site().equals(other.poll().site())
            || isOfConsumer(other.poll()))
        && consumer().map(ClientFact::creation).equals(other.consumer().map(ClientFact::creation))
        && consumer()
            .map(ClientFact::ownTopics)
            .equals(other.consumer().map(ClientFact::ownTopics));
  }

  PollLoop with(Event poll) {
    return new PollLoop(Stream.concat(polls.stream(), Stream.of(poll)).toList(), site, path);
  }

  /** Returns whether the loop runs {@code event}, which is in {@code frame} or started there. */
  public boolean holds(Event event, Frame frame) {
    if (frame.detachments() < poll().frame().detachments()) {
      return false;
    }
    return site.map(loop ->
            frame.loops().contains(loop)
                && frame.path().size() >= path.size()
                && frame.path().subList(0, path.size()).equals(path))
        .orElseGet(() -> event.order() >= poll().order());
  }

  Optional<Flow.Origin> origin() {
    Frame frame = poll().frame();
    Site place = site.orElse(poll().site());
    return Syntax.methodAround(place, frame)
        .or(frame::method)
        .map(method ->
            FlowFacts.origin(Flow.Kind.LOOP, Framework.KAFKA_CLIENTS.displayName(), method))
        .map(named ->
            new Flow.Origin(
                named.kind(),
                named.framework(),
                named.qualifiedName(),
                named.name(),
                site.orElse(named.declaration())));
  }
}
