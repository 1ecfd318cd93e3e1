package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Step;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The events of one execution, in the order in which the interpreter reached them. */
final class Journal {

  private final Trace trace;
  private final Journals all;
  private final LibraryCalls calls = new LibraryCalls();
  private final List<Event> events = new ArrayList<>();
  private final Set<Visit> visited = new HashSet<>();
  private final Set<Site> dropped = new HashSet<>();
  private final Set<Site> pollLoops = new HashSet<>();
  private final Set<Site> returnedSends = new HashSet<>();
  private final Set<Integer> returnedSources = new HashSet<>();

  /** The frame of the last library call on each thread that leads to the current one. */
  private final List<Frame> threads = new ArrayList<>();

  private Optional<FlowFact> listener = Optional.empty();
  private Optional<MethodSymbol> givenUp = Optional.empty();
  private boolean polled;

  private record Visit(Event.What what, Site site, List<CallStep> path, int detachments) {}

  Journal(Trace trace, Journals all) {
    this.trace = trace;
    this.all = all;
  }

  /** Notes where a library call is made, which may start code on another thread. */
  void standsAt(Frame frame) {
    int depth = frame.detachments();
    while (threads.size() > depth) {
      threads.remove(threads.size() - 1);
    }
    while (threads.size() <= depth) {
      threads.add(frame);
    }
  }

  /** Adds an event, unless it only constructs a bean or was seen in an earlier round of a loop. */
  void add(Event.What what, Site site, Frame frame) {
    if (frame.isStartup()
        || !visited.add(new Visit(what, site, frame.path(), frame.detachments()))) {
      return;
    }
    List<Frame> starters =
        new ArrayList<>(threads.subList(0, Math.min(threads.size(), frame.detachments())));
    Collections.reverse(starters);
    Event event = new Event(events.size(), what, site, frame, starters);
    polled |= event.calls("poll");
    events.add(event);
  }

  /** Returns whether code in {@code frame} can belong to a flow that consumes records. */
  boolean mayConsume(Frame frame) {
    return polled || listener.isPresent() || frame.isWatched() || frame.detachments() > 0;
  }

  void belongsTo(Optional<FlowFact> running) {
    listener = running;
  }

  void pollsIn(Site loop) {
    pollLoops.add(loop);
  }

  boolean isPollLoop(Site loop) {
    return pollLoops.contains(loop);
  }

  void drops(Site call) {
    dropped.add(call);
  }

  /** Notes the futures that the entry point returns or gives to unseen code. */
  void handsOut(Set<Site> sends, Set<Integer> sources) {
    returnedSends.addAll(sends);
    returnedSources.addAll(sources);
  }

  void givesUp(MethodSymbol root) {
    givenUp = Optional.of(root);
  }

  Trace trace() {
    return trace;
  }

  List<Event> events() {
    return Collections.unmodifiableList(events);
  }

  Optional<FlowFact> listener() {
    return listener;
  }

  /** Returns the entry point, if the engine did not follow it to its end. */
  Optional<MethodSymbol> givenUp() {
    return givenUp;
  }

  /** Returns whether the result of the call is dropped. */
  boolean isDropped(Site call) {
    return dropped.contains(call);
  }

  boolean isHandedOut(Step send) {
    return returnedSends.contains(send.site()) || returnedSources.contains(send.id());
  }

  LibraryCalls calls() {
    return calls;
  }

  /** Returns the journals of all executions of the unit. */
  Journals all() {
    return all;
  }
}
