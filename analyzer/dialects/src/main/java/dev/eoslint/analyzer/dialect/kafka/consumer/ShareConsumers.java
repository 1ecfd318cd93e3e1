package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.SharePolled;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ShareConsumer;
import dev.eoslint.analyzer.model.ShareUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** {@code KafkaShareConsumer}: consumers of share groups, and what transactions get of them. */
public record ShareConsumers(FactCollector facts) {

  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.method().equals("<init>")) {
      return Optional.of(create(invocation));
    }
    List<Integer> consumers = invocation.receivers();
    if (!invocation.method().equals("poll")) {
      return Optional.of(AbstractValue.opaque());
    }
    Frame frame = invocation.frame();
    SharePolled polled = new SharePolled(invocation.site(), frame.loops(), frame.detachments());
    consumers.forEach(consumer -> invocation.state().setStatus(consumer, polled));
    return Optional.of(
        new AbstractValue.Opaque(Optional.of(KafkaTypes.records()), new TreeSet<>(consumers)));
  }

  private AbstractValue create(Invocation invocation) {
    facts.see(new ShareConsumer(invocation.site(), ConfigView.of(ClientRole.CONSUMER, invocation)));
    return invocation.newObject(KafkaTypes.KAFKA_SHARE_CONSUMER, Map.of());
  }

  /** Notes what of {@code sources} a transaction is given that comes from share groups. */
  public void noteUses(
      ShareUse.Kind kind, Set<Integer> sources, InTransaction transaction, Invocation invocation) {
    for (int source : sources) {
      for (SharePolled polled : invocation.state().statuses(source, SharePolled.class)) {
        note(kind, polled, transaction, invocation);
      }
    }
  }

  /** Offsets that come from no other consumer belong to the share group of the same loop. */
  public void noteOffsetsBeside(InTransaction transaction, Invocation invocation) {
    for (SharePolled polled : invocation.state().allStatuses(SharePolled.class)) {
      if (polled.detachments() == transaction.detachments()
          && !polled.loops().isEmpty()
          && transaction.loops().containsAll(polled.loops())) {
        note(ShareUse.Kind.OFFSETS, polled, transaction, invocation);
      }
    }
  }

  private void note(
      ShareUse.Kind kind, SharePolled polled, InTransaction transaction, Invocation invocation) {
    facts.see(new ShareUse(kind, polled.site(), transaction.scope().begin(), invocation.site()));
  }
}
