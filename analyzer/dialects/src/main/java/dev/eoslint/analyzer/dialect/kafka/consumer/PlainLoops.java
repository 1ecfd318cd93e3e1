package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.LoopFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ConsumerCommit;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * Notes the polls and commits of consumers.
 *
 * <p>Each poll makes an object that stands for its records. Whatever is made of the content of a
 * record has that object as a source.
 */
public record PlainLoops(FactCollector facts) {

  /** Notes that the consumer polls; returns the id of the object that stands for the records. */
  public int polls(int consumer, Invocation invocation) {
    State state = invocation.state();
    Frame frame = invocation.frame();
    if (!frame.loops().isEmpty()) {
      LoopFact loop = facts.loops().loop(facts.client(consumer), invocation.site());
      if (facts.loops().isPositioned(consumer)) {
        loop.markKeepingPositions();
      }
    }
    return state.allocate(Batches.object(invocation.site()));
  }

  /** Notes a commit. */
  public void commits(int consumer, Invocation invocation) {
    Site site = invocation.site();
    boolean waits = invocation.method().equals("commitSync");
    Optional<ClientFact> client = facts.client(consumer);
    Optional<Site> poll = loopAround(consumer, invocation);
    List<CallStep> path = invocation.frame().path();
    facts.loops().addCommit(site);
    facts.see(
        ConsumerCommit.class,
        model -> new ConsumerCommit(site, waits, client.map(model::consumer), poll, path));
  }

  private static Optional<Site> loopAround(int consumer, Invocation invocation) {
    return PipelineJoining.polls(consumer, invocation.state()).stream()
        .filter(polled -> !polled.loops().isEmpty())
        .filter(polled -> polled.detachments() == invocation.frame().detachments())
        .filter(polled -> invocation.frame().loops().containsAll(polled.loops()))
        .map(ConsumerTypestate.Polled::site)
        .findFirst();
  }

  /** {@code commitSync()}, with a time limit or a callback at most, commits the position. */
  public static boolean givesOffsets(Invocation invocation) {
    Optional<AbstractValue> first = invocation.argument(0);
    if (first.isEmpty() || first.get() instanceof AbstractValue.Null) {
      return false;
    } else if (invocation.arguments().size() > 1) {
      return true;
    }
    return !Batches.isTimeLimitOrCallback(first.get(), invocation.state());
  }

  /** Notes the clients that a call of a library gets hold of. */
  public void notePassedOn(Invocation invocation) {
    if (KafkaTypes.isConsumer(invocation.type())) {
      return;
    }
    for (int id : invocation.givenObjects()) {
      facts.client(id).map(ClientFact::creation).ifPresent(facts.loops()::markPassedOn);
    }
  }
}
