package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwallowedFencing;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Notes the calls of producers with the protocol states that they are made in. */
public record ProtocolRecord(FactCollector facts) {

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
    List<ProducerState> before = statesBefore(producer, kind, invocation);
    facts.see(
        new ProducerCallFact(
            invocation.site(),
            kind,
            before,
            facts.client(producer),
            isConditional(kind, invocation),
            invocation.frame().handlesException(),
            invocation.frame().path()));
    if (ends(kind) && !endsOwn(before, invocation.frame()) && !followsBegin(invocation)) {
      facts
          .protocol()
          .addCompleting(invocation.frame().type().qualifiedName(), methodName(invocation.frame()));
    }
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

  private List<ProducerState> statesBefore(int producer, ProducerCall.Kind kind, Invocation call) {
    List<ProducerState> unseen = List.of(new ProducerState.Unseen());
    List<ProducerState> seen =
        call.state().statuses(producer).stream().map(ProtocolRecord::stateOf).distinct().toList();
    boolean begins = kind == ProducerCall.Kind.BEGIN;
    if (seen.isEmpty() || seen.equals(unseen)) {
      return begins && facts.client(producer).isEmpty()
          ? neverInitialized(call.frame().type().project()).map(List::of).orElse(unseen)
          : unseen;
    } else if (kind == ProducerCall.Kind.INITIALISE) {
      return seen;
    } else if (begins) {
      boolean initializedAside =
          seen.stream().allMatch(ProducerState.Created.class::isInstance)
              && (DeferredCalls.include(ProducerCall.Kind.INITIALISE, call)
                  || PendingCallbacks.mayPrecede(ProducerCall.Kind.INITIALISE, producer, call));
      boolean committedAside =
          seen.stream().allMatch(ProducerState.InTransaction.class::isInstance)
              && PendingCallbacks.mayPrecede(ProducerCall.Kind.COMMIT, producer, call);
      return initializedAside || committedAside ? unseen : seen;
    } else if (seen.size() == 1
        && seen.get(0) instanceof ProducerState.Initialised initialised
        && kind != ProducerCall.Kind.ABORT
        && PrivateProducers.isIdleOnEntry(call)) {
      return List.of(
          new ProducerState.Ready(
              initialised.since(), ProducerCall.Kind.INITIALISE, Optional.empty()));
    }
    return seen.stream().anyMatch(ProducerState.Ready.class::isInstance)
            && PendingCallbacks.mayPrecede(ProducerCall.Kind.BEGIN, producer, call)
        ? seen.stream()
            .map(state -> state instanceof ProducerState.Ready ? unseen.get(0) : state)
            .distinct()
            .toList()
        : seen;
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

  private static boolean isConditional(ProducerCall.Kind kind, Invocation call) {
    return kind == ProducerCall.Kind.COMMIT
        ? TransactionBlocks.isCommitGuardedAlone(call)
        : call.frame().isConditionalInLoop()
            || isOnlyOffered(kind, call)
            || (kind == ProducerCall.Kind.INITIALISE
                && IdGuards.exitBefore(call.site(), call.frame()));
  }

  /** A wrapper repeats the methods of its producer, whether or not anything calls them. */
  private static boolean isOnlyOffered(ProducerCall.Kind kind, Invocation invocation) {
    return kind == ProducerCall.Kind.INITIALISE
        && invocation.frame().path().isEmpty()
        && methodName(invocation.frame()).equals(invocation.method());
  }

  private static boolean ends(ProducerCall.Kind kind) {
    return kind == ProducerCall.Kind.COMMIT || kind == ProducerCall.Kind.ABORT;
  }

  /** A transaction that a method begins and ends itself says nothing of those of others. */
  private static boolean endsOwn(List<ProducerState> before, Frame frame) {
    Optional<Site> method = frame.method().map(each -> each.declaration().site());
    return before.stream()
        .allMatch(
            state ->
                state instanceof ProducerState.InTransaction open
                    && method.filter(site -> site.contains(open.begin())).isPresent());
  }

  private static String methodName(Frame frame) {
    return frame.method().map(each -> each.declaration().name()).orElse("");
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

  private static ProducerState stateOf(Typestate status) {
    if (status instanceof ProducerTypestate.Created created) {
      return new ProducerState.Created(created.site(), created.perhapsUsed());
    } else if (status instanceof ProducerTypestate.Ready ready) {
      return new ProducerState.Ready(ready.since(), ready.by(), ready.caught());
    } else if (status instanceof ProducerTypestate.Initialised initialised) {
      return new ProducerState.Initialised(initialised.since());
    } else if (status instanceof InTransaction open) {
      return new ProducerState.InTransaction(
          open.scope().begin(),
          open.scope().path(),
          open.conditional(),
          open.failed(),
          open.caught());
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

  /** Unseen code in between hides the state of the producer, but not whose transaction ends. */
  private static boolean followsBegin(Invocation end) {
    return end.frame().method().stream()
        .flatMap(method -> TreeWalk.find(Expression.Call.class, method.declaration()))
        .filter(call -> call.name().equals("beginTransaction"))
        .anyMatch(begin -> begin.site().compareTo(end.site()) < 0);
  }
}
