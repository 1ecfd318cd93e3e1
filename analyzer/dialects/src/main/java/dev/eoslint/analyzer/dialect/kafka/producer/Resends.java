package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.SentRecord;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Resend;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** Follows records that are sent with one producer, and with another one after a failure. */
public final class Resends {

  /** A resend follows its failure closely, and each record that is kept makes every join slower. */
  private static final int MOST_EARLIER_RECORDS = 6;

  private final FactCollector facts;
  private boolean followsAny;

  public Resends(FactCollector facts) {
    this.facts = facts;
  }

  /** Notes a call of a library before it is known whether it fails. */
  public void attempts(Invocation invocation) {
    if (followsAny && LibraryMethod.JOINS.has(invocation.method())) {
      invocation
          .state()
          .changeAllStatuses(
              status -> status instanceof SentRecord sent ? sent.waitedFor() : status);
    } else if (KafkaTypes.isProducer(invocation.type()) && invocation.method().equals("send")) {
      sends(invocation);
    }
  }

  private void sends(Invocation invocation) {
    List<Integer> producers = invocation.receivers();
    List<Integer> records = invocation.argumentOrOpaque(0).references();
    if (producers.size() != 1 || records.size() != 1) {
      return;
    }
    int producer = producers.get(0);
    State state = invocation.state();
    for (SentRecord sent : state.statuses(records.get(0), SentRecord.class)) {
      if (sent.producer() != producer
          && sent.handler().isPresent()
          && !state.statuses(sent.producer(), ProducerTypestate.Closed.class).isEmpty()) {
        note(sent, producer, invocation);
      }
    }
    followsAny = true;
    List<Integer> earlier = List.copyOf(state.protocol().idsOf(SentRecord.class));
    earlier
        .subList(0, Math.max(0, earlier.size() - MOST_EARLIER_RECORDS))
        .forEach(state.protocol()::remove);
    state.setStatus(records.get(0), SentRecord.by(producer, invocation.site()));
  }

  private void note(SentRecord sent, int producer, Invocation again) {
    Site site = again.site();
    List<CallStep> path = again.frame().path();
    Optional<ClientFact> before = facts.client(sent.producer());
    Optional<ClientFact> after = facts.client(producer);
    facts.see(
        Resend.class,
        model ->
            new Resend(
                sent.send(),
                sent.handler().orElseThrow(),
                site,
                before.map(model::producer),
                after.map(model::producer),
                path));
  }
}
