package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.query.UncalledMethods;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.facts.ProtocolSite;
import dev.eoslint.analyzer.facts.ProtocolSite.Timing;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwallowedFencing;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Notes the calls of producers with the protocol states that they are made in. */
public record ProtocolRecord(FactCollector facts) {
  private static final Map<ProducerState, Sighting> UNSEEN =
      Map.of(new ProducerState.Unseen(), Sighting.NONE);

  public void call(int producer, ProducerCall.Kind kind, Invocation invocation) {
    if (facts
        .client(producer)
        .filter(client -> isForAnotherMode(client, kind, invocation))
        .isPresent()) {
      return;
    }
    Set<Typestate> statuses = invocation.state().statuses(producer);
    if (kind != ProducerCall.Kind.ABORT) {
      noteSwallowedFencing(statuses, Optional.of(invocation.site()), facts);
    }
    Map<ProducerState, Sighting> before = statesBefore(producer, kind, invocation);
    facts.see(
        new ProducerCallFact(
            invocation.site(),
            kind,
            before,
            facts.client(producer),
            invocation.frame().isConditionalInLoop()
                || (kind == ProducerCall.Kind.INITIALISE
                    && IdGuards.exitBefore(invocation.site(), invocation.frame())),
            invocation.frame().handlesException(),
            invocation.frame().path()));
    facts.see(
        new ProtocolSite(
            invocation.site(),
            kind,
            facts.client(producer),
            timingOf(kind, before, invocation),
            invocation.frame().type()));
  }

  /**
   * A call has a known place in the protocol if the same task has set the state that it finds. A
   * commit that finds no transaction may mean one that other code has begun. A begin has none until
   * its transaction turns out to be committed.
   */
  private static Timing timingOf(
      ProducerCall.Kind kind, Map<ProducerState, Sighting> before, Invocation call) {
    boolean own =
        before.entrySet().stream()
            .filter(seen -> !ends(kind) || !(seen.getKey() instanceof ProducerState.Ready))
            .anyMatch(seen -> seen.getValue().ownState());
    if (kind != ProducerCall.Kind.BEGIN
        && (own || (kind == ProducerCall.Kind.ABORT && followsBegin(call)))) {
      return Timing.KNOWN;
    }
    if (call.frame().entered().stream().limit(1).anyMatch(UncalledMethods::isOne)) {
      return Timing.UNCALLED;
    }
    return !own && call.frame().detachments() > 0 ? Timing.DEFERRED : Timing.ON_DEMAND;
  }

  /**
   * Code under a test for the id says nothing about a producer without one. Its initialization is
   * kept, because a conditional one shows that transactions are a mode.
   */
  private static boolean isForAnotherMode(
      ClientFact client, ProducerCall.Kind kind, Invocation call) {
    return kind != ProducerCall.Kind.INITIALISE
        && client.isComplete()
        && client.identities().isEmpty()
        && IdGuards.decideOn(call.site(), call.frame());
  }

  private Map<ProducerState, Sighting> statesBefore(
      int producer, ProducerCall.Kind kind, Invocation call) {
    Sightings sightings = Sightings.before(call, producer);
    Map<ProducerState, Sighting> seen = new LinkedHashMap<>();
    for (Typestate status : call.state().statuses(producer)) {
      seen.merge(stateOf(status), sightings.of(status), Sighting::or);
    }
    if (seen.keySet().stream().allMatch(ProducerState.Unseen.class::isInstance)) {
      return kind == ProducerCall.Kind.BEGIN && facts.client(producer).isEmpty()
          ? neverInitialized(call.frame().type().project())
              .map(created -> Map.of(created, Sighting.CERTAIN))
              .orElse(UNSEEN)
          : UNSEEN;
    }
    boolean needsTransaction =
        kind == ProducerCall.Kind.SEND
            || kind == ProducerCall.Kind.SEND_OFFSETS
            || kind == ProducerCall.Kind.COMMIT;
    if (needsTransaction
        && seen.size() == 1
        && seen.keySet().iterator().next() instanceof ProducerState.Initialised initialised
        && PrivateProducers.isIdleOnEntry(producer, call)) {
      return Map.of(
          new ProducerState.Ready(
              initialised.since(), ProducerCall.Kind.INITIALISE, Optional.empty()),
          Objects.requireNonNull(seen.get(initialised)).withKnownStart());
    }
    return seen;
  }

  /**
   * Returns the state of a producer that was not followed, as out of a cache, if the sources create
   * transactional producers and initialize none.
   */
  private static Optional<ProducerState> neverInitialized(JavaProject project) {
    if (!project.matteringContaining(List.of("initTransactions")).isEmpty()) {
      return Optional.empty();
    }
    return project
        .matteringContaining(List.of("TRANSACTIONAL_ID_CONFIG", "transactional.id"))
        .stream()
        .filter(project.matteringContaining(List.of("new KafkaProducer"))::contains)
        .findFirst()
        .map(file -> new ProducerState.Created(Site.startOf(file.path()), true));
  }

  private static boolean ends(ProducerCall.Kind kind) {
    return kind == ProducerCall.Kind.COMMIT || kind == ProducerCall.Kind.ABORT;
  }

  /**
   * Notes aborts that failed because of fencing, which a handler of everything swallowed.
   *
   * @param next the next call on the producer; absent when an execution ends
   */
  static void noteSwallowedFencing(
      Set<Typestate> statuses, Optional<Site> next, FactCollector facts) {
    for (Typestate status : statuses) {
      if (status instanceof FatalError failed && failed.fallback().isPresent()) {
        ProducerState.Caught handler = failed.fallback().get().handler();
        failed
            .caught()
            .filter(caught -> KafkaExceptions.isCatchAll(caught.exception()))
            .map(caught -> new SwallowedFencing(failed.call(), handler, caught, next))
            .ifPresent(facts::see);
      }
    }
  }

  static ProducerState stateOf(Typestate status) {
    if (status instanceof ProducerTypestate.Created created) {
      return new ProducerState.Created(created.site(), created.perhapsUsed());
    } else if (status instanceof ProducerTypestate.Ready ready) {
      return new ProducerState.Ready(ready.since(), ready.by(), ready.caught());
    } else if (status instanceof ProducerTypestate.Initialised initialised) {
      return new ProducerState.Initialised(initialised.since());
    } else if (status instanceof InTransaction open) {
      return new ProducerState.InTransaction(
          open.scope().begin(), open.scope().path(), open.failed(), open.caught());
    } else if (status instanceof ProducerTypestate.Unanswered unanswered) {
      return new ProducerState.Unanswered(
          unanswered.call(), unanswered.kind(), unanswered.repeated(), unanswered.caught());
    } else if (status instanceof FatalError failed) {
      return stateOf(failed);
    } else if (status instanceof ProducerTypestate.Closed closed) {
      return new ProducerState.Closed(closed.after());
    }
    return new ProducerState.Unseen();
  }

  static ProducerState.Failed stateOf(FatalError failed) {
    return new ProducerState.Failed(
        failed.call(), failed.caught(), failed.abort(), failed.swallowed());
  }

  /**
   * Returns whether the method of a call begins a transaction before it. Unseen code in between
   * hides the state of the producer, but not whose transaction the call ends.
   */
  public static boolean followsBegin(Invocation end) {
    return Syntax.methodAround(end.site(), end.frame()).stream()
        .flatMap(method -> method.find(Expression.Call.class))
        .filter(call -> call.name().equals("beginTransaction"))
        .anyMatch(begin -> begin.site().compareTo(end.site()) < 0);
  }
}
