package dev.eoslint.drills;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.Producer;

/** The application's transactional ids, as the broker knows them. */
record TransactionalIds(String prefix, Cluster cluster) {

  /** Returns the state of each id. That of an id without a transaction so far is {@code EMPTY}. */
  Map<String, TransactionDescription> latest() throws Exception {
    List<String> ids =
        cluster.waiter().answer(cluster.admin().listTransactions().all()).stream()
            .map(TransactionListing::transactionalId)
            .filter(id -> id.startsWith(prefix))
            .toList();
    return ids.isEmpty()
        ? Map.of()
        : cluster.waiter().answer(cluster.admin().describeTransactions(ids).all());
  }

  /**
   * Returns the ids that have begun a transaction since {@link #latest} returned {@code before}.
   */
  Set<String> usedSince(Map<String, TransactionDescription> before) throws Exception {
    return changedSince(
        before,
        state -> state != TransactionState.EMPTY,
        TransactionDescription::transactionStartTimeMs);
  }

  /**
   * Returns the ids that have had {@code initTransactions()} since {@code before}, and no
   * transaction yet. That call alone fences the previous producer of an id.
   */
  Set<String> initializedSince(Map<String, TransactionDescription> before) throws Exception {
    return changedSince(
        before,
        state -> state == TransactionState.EMPTY,
        id -> List.of(id.producerId(), id.producerEpoch()));
  }

  private Set<String> changedSince(
      Map<String, TransactionDescription> before,
      Predicate<TransactionState> state,
      Function<TransactionDescription, Object> mark)
      throws Exception {
    Set<String> changed = new TreeSet<>();
    latest()
        .forEach((id, now) -> {
          TransactionDescription earlier = before.get(id);
          if (state.test(now.state())
              && (earlier == null || !mark.apply(earlier).equals(mark.apply(now)))) {
            changed.add(id);
          }
        });
    return changed;
  }

  /**
   * Aborts the open transaction of an id and fences its producer. Returns whether there was one.
   */
  boolean fence(String id) throws Exception {
    TransactionDescription transaction = latest().get(id);
    if (transaction == null || transaction.state() != TransactionState.ONGOING) {
      return false;
    }
    // Unlike Admin.fenceProducers in older clients, this waits for the abort to complete.
    cluster.withProducer(Map.of("transactional.id", id), Producer::initTransactions);
    return true;
  }
}
