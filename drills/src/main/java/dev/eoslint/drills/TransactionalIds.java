package dev.eoslint.drills;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.Producer;

/** The application's transactional ids, as the broker knows them. */
record TransactionalIds(String prefix, Cluster cluster) {

  /** Returns the latest transaction of each id that has had one since its producer started. */
  Map<String, TransactionDescription> latest() throws Exception {
    List<String> ids =
        cluster.waiter().answer(cluster.admin().listTransactions().all()).stream()
            .filter(listing -> listing.state() != TransactionState.EMPTY)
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
    Set<String> used = new TreeSet<>();
    latest()
        .forEach(
            (id, now) -> {
              TransactionDescription earlier = before.get(id);
              if (earlier == null
                  || !earlier.transactionStartTimeMs().equals(now.transactionStartTimeMs())) {
                used.add(id);
              }
            });
    return used;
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
