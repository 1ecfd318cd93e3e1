package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * How the code follows the protocol of transactions with kafka-clients.
 *
 * @param calls the calls of producers, once for each way that leads to them
 * @param unclosed producers that failed for good and that nothing in view closes
 * @param offsets the offsets that are sent to transactions
 * @param pollingFaults what poll loops do wrong with positions and offsets
 * @param concurrentTransactions transactions that several threads begin on one producer
 * @param faults calls that the protocol allows and that go wrong all the same
 * @param shortLivedProducers producers that are created anew for each poll or request
 * @param evident what the syntax alone shows
 */
public record TransactionProtocol(
    List<ProducerCall> calls,
    List<ProducerState.Failed> unclosed,
    List<TransactionalOffsets> offsets,
    List<PollingFault> pollingFaults,
    List<ConcurrentTransaction> concurrentTransactions,
    ProtocolFaults faults,
    List<ShortLivedProducer> shortLivedProducers,
    EvidentFacts evident) {

  /** Copies the lists. */
  public TransactionProtocol {
    calls = List.copyOf(calls);
    unclosed = List.copyOf(unclosed);
    offsets = List.copyOf(offsets);
    pollingFaults = List.copyOf(pollingFaults);
    concurrentTransactions = List.copyOf(concurrentTransactions);
    shortLivedProducers = List.copyOf(shortLivedProducers);
  }

  /** Returns the calls of one kind. */
  public List<ProducerCall> calls(ProducerCall.Kind kind) {
    return calls.stream().filter(call -> call.kind() == kind).toList();
  }

  /** Returns the polling faults of one kind. */
  public List<PollingFault> pollingFaults(PollingFault.Kind kind) {
    return pollingFaults.stream().filter(fault -> fault.kind() == kind).toList();
  }

  /** Returns the ways on which the same call, over the same calls, can meet an open transaction. */
  public List<ProducerCall> inTransaction(ProducerCall call) {
    return calls.stream()
        .filter(other -> other.site().equals(call.site()) && other.path().equals(call.path()))
        .filter(other -> !other.before(ProducerState.InTransaction.class).isEmpty())
        .toList();
  }

  /**
   * Returns whether a condition may keep a call from being made until a later round of its loop,
   * when an earlier one has begun a transaction.
   */
  public boolean mayWaitForBegin(ProducerCall call) {
    boolean beforeAny =
        call.before(ProducerState.Ready.class).stream()
            .allMatch(ready -> ready.by() == ProducerCall.Kind.INITIALISE);
    return call.conditional()
        && inTransaction(call).stream()
            .anyMatch(later -> beforeAny || later.before().containsAll(call.before()));
  }
}
