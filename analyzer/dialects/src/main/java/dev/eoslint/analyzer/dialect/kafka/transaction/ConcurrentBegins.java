package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.inject.Guards;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.kafka.producer.ProducerCreation;
import dev.eoslint.analyzer.dialect.kafka.producer.SharedProducers;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.ThreadOverlap;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.typestate.HeldLock;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.ConcurrentTransaction.Threads;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/** Sees transactions that several threads begin on one producer. */
record ConcurrentBegins(FactCollector facts) {

  /**
   * Looks at a transaction that no lock is seen to protect.
   *
   * @param begin the call that begins it
   * @param invocation that call, or another one inside of the transaction
   */
  void note(Site begin, int producer, Invocation invocation) {
    Frame frame = invocation.frame();
    if (!invocation.state().allStatuses(HeldLock.class).isEmpty()) {
      return;
    }
    boolean several = frame.repeatedElsewhere() && !frame.loops().isEmpty();
    if (several && isShared(producer, invocation)) {
      add(begin, Threads.TASKS, frame.loops().get(0), producer, frame);
    }
    frame.entered().stream()
        .findFirst()
        .filter(handler -> frame.detachments() == 0 && !frame.isStartup())
        .ifPresent(handler -> noteHandler(begin, handler, producer, invocation));
  }

  private void noteHandler(Site begin, MethodSymbol handler, int producer, Invocation invocation) {
    Frame frame = invocation.frame();
    Handlers.threads(handler)
        .filter(threads -> SharedProducers.isShared(producer, invocation.state(), facts))
        .filter(threads -> !Guards.canKeepOut(frame.entered()))
        .ifPresent(
            threads -> add(begin, threads, handler.declaration().nameSite(), producer, frame));
  }

  private void add(Site begin, Threads threads, Site started, int producer, Frame frame) {
    Optional<Site> creation = facts.client(producer).map(ClientFact::creation);
    boolean overlaps =
        threads == Threads.TASKS
            ? ThreadOverlap.ofTasks(begin, frame)
            : ThreadOverlap.ofHandlers(begin, frame);
    facts.see(
        new ConcurrentTransaction(
            begin,
            threads,
            started,
            creation,
            frame.path(),
            Explanation.NONE,
            overlaps ? Proof.COMPLETE : Proof.UNKNOWN_THREADS));
  }

  /**
   * Whether the producer was there before the thread: created earlier, or held by the object. A
   * loop creates several producers, and each thread may have one of them.
   */
  private static boolean isShared(int producer, Invocation invocation) {
    if (invocation.state().attribute(producer, ProducerCreation.LOOP).isPresent()) {
      return false;
    } else if (ProducerCreation.threadOf(producer, invocation.state()).isPresent()) {
      return ProducerCreation.isBeforeThread(producer, invocation);
    }
    List<Instance> self = invocation.state().objects(invocation.frame().self(), Instance.class);
    return self.stream()
        .filter(instance -> instance.creation().isEmpty() && !instance.isHandedOut())
        .flatMap(instance -> instance.fields().values().stream())
        .anyMatch(
            value -> FixedSuppliers.objectsBehind(value, invocation.state()).contains(producer));
  }
}
