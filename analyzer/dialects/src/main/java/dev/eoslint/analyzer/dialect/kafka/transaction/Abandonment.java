package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.producer.ProducerCreation;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.jdk.Durations;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.AbandonedFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.AbandonedTransaction.Means;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Producers that are given up while a transaction can be open, without a word to the coordinator.
 *
 * <p>Source: {@code Sender.run}: only a close that waits aborts the open transaction.
 */
public record Abandonment(FactCollector facts) {

  /** The key of the status that tells of waiting; objects have greater ids. */
  private static final int THREAD = 0;

  /** Where the exceptions stand that calls of Kafka throw, and those that hold for all. */
  private static final List<String> OWN_PACKAGES = List.of("java.", "org.apache.kafka.");

  /** Code on a thread of its own that may wait for another one lets that one end its work. */
  public static void noteWaiting(Invocation invocation) {
    int detachments = invocation.frame().detachments();
    boolean harmless =
        detachments == 0
            || Guess.NON_WAITING_METHOD.matches(invocation.method())
            || KafkaTypes.isProducer(invocation.type())
            || KafkaTypes.isConsumer(invocation.type())
            || invocation.isOn("java.time.Duration")
            || (invocation.isOn("java.util.function.Supplier")
                && !invocation.receivers().isEmpty());
    if (!harmless) {
      invocation.state().setStatus(THREAD, new Waited(detachments));
    }
  }

  /** {@code producer} is about to be closed. */
  public void closes(int producer, Invocation invocation) {
    boolean aside = invocation.frame().detachments() > 0 || facts.program().isEmpty();
    if (aside) {
      facts
          .client(producer)
          .ifPresent(client -> facts.protocol().closings().addClosedAside(client));
    }
    boolean atOnce =
        invocation
            .argument(0)
            .filter(timeout -> Durations.isZero(timeout, invocation.state()))
            .isPresent();
    if (atOnce && isClosedByOther(producer, invocation)) {
      note(
          Means.CLOSED_AT_ONCE_BY_OTHER_THREAD,
          Optional.empty(),
          Proof.UNKNOWN_THREADS,
          producer,
          invocation);
    } else if (atOnce) {
      noteOpen(producer, Means.CLOSED_AT_ONCE, invocation);
    }
  }

  /** Whether the thread that closes it neither runs its transactions nor waits for who does. */
  private static boolean isClosedByOther(int producer, Invocation invocation) {
    State state = invocation.state();
    int detachments = invocation.frame().detachments();
    boolean fresh = state.statuses(producer).stream().allMatch(Abandonment::isBeforeTransactions);
    return detachments > 0
        && fresh
        && ProducerCreation.isBeforeThread(producer, invocation)
        && !state.statuses(THREAD).contains(new Waited(detachments));
  }

  private static boolean isBeforeTransactions(Typestate status) {
    return status instanceof ProducerTypestate.Created
        || (status instanceof ProducerTypestate.Ready ready
            && ready.by() == ProducerCall.Kind.INITIALISE);
  }

  /** The process is about to end. Code that no main method reaches belongs to who knows what. */
  public void exits(Invocation invocation) {
    boolean halts = invocation.method().equals("halt");
    if (halts || facts.program().isPresent()) {
      for (int object : new TreeSet<>(invocation.state().objectsWithStatus())) {
        noteOpen(object, halts ? Means.PROCESS_HALTS : Means.PROCESS_EXITS, invocation);
      }
    }
  }

  private void noteOpen(int producer, Means means, Invocation invocation) {
    Set<Typestate> statuses = invocation.state().statuses(producer);
    boolean certain = InTransaction.isCertain(statuses);
    for (InTransaction open : invocation.state().statuses(producer, InTransaction.class)) {
      if (open.detachments() == invocation.frame().detachments()
          && (certain || open.isOnlyAfterFailureIn(statuses))
          && open.caught().filter(Abandonment::isOfOtherLibrary).isEmpty()) {
        Sighting seen = Sightings.before(invocation, producer).of(open);
        // After a failure, code drops the producer for a new one, whose start aborts the
        // transaction.
        boolean mayBeReplaced = means == Means.CLOSED_AT_ONCE && !seen.straight();
        Proof proof = mayBeReplaced ? seen.proof().and(Proof.OTHER_CODE) : seen.proof();
        note(means, Optional.of(open.scope().begin()), proof, producer, invocation);
      }
    }
  }

  /** Its exception may come from other calls than those of the transaction, as of a parser. */
  private static boolean isOfOtherLibrary(ProducerState.Caught caught) {
    return OWN_PACKAGES.stream().noneMatch(caught.exception()::startsWith);
  }

  private void note(
      Means means, Optional<Site> begin, Proof proof, int producer, Invocation invocation) {
    facts.see(
        new AbandonedFact(
            invocation.site(),
            means,
            begin,
            facts.client(producer),
            invocation.frame().path(),
            proof));
  }

  /** Stands for code on a thread of its own that may have waited for other threads. */
  private record Waited(int detachments) implements Typestate {}
}
