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
 * @param callbackCalls calls inside of callbacks that wait for the thread that runs them
 * @param abandoned places that give up a producer with an open transaction
 * @param uncheckedSends sends whose result nothing looks at before the commit
 * @param swallowedFencings failed aborts of fenced producers that nobody learns of
 * @param shortLivedProducers producers that are created anew for each poll or request
 */
public record TransactionProtocol(
    List<ProducerCall> calls,
    List<ProducerState.Failed> unclosed,
    List<TransactionalOffsets> offsets,
    List<PollingFault> pollingFaults,
    List<ConcurrentTransaction> concurrentTransactions,
    List<CallbackCall> callbackCalls,
    List<AbandonedTransaction> abandoned,
    List<UncheckedSend> uncheckedSends,
    List<SwallowedFencing> swallowedFencings,
    List<ShortLivedProducer> shortLivedProducers) {

  /** Copies the lists. */
  public TransactionProtocol {
    calls = List.copyOf(calls);
    unclosed = List.copyOf(unclosed);
    offsets = List.copyOf(offsets);
    pollingFaults = List.copyOf(pollingFaults);
    concurrentTransactions = List.copyOf(concurrentTransactions);
    callbackCalls = List.copyOf(callbackCalls);
    abandoned = List.copyOf(abandoned);
    uncheckedSends = List.copyOf(uncheckedSends);
    swallowedFencings = List.copyOf(swallowedFencings);
    shortLivedProducers = List.copyOf(shortLivedProducers);
  }

  /** Returns the calls of one kind. */
  public List<ProducerCall> calls(ProducerCall.Kind kind) {
    return calls.stream().filter(call -> call.kind() == kind).toList();
  }

  /**
   * Returns whether some paths, but not all, send offsets in the transaction that begins at {@code
   * begin}. A call that is always in one belongs to its scope, which tells the callers of a shared
   * helper apart.
   */
  public boolean maySendOffsetsIn(Site begin) {
    return calls(ProducerCall.Kind.SEND_OFFSETS).stream()
        .filter(call -> !call.isAlways(ProducerState.InTransaction.class))
        .flatMap(call -> call.before(ProducerState.InTransaction.class).stream())
        .anyMatch(open -> open.begin().equals(begin));
  }

  /** Returns the polling faults of one kind. */
  public List<PollingFault> pollingFaults(PollingFault.Kind kind) {
    return pollingFaults.stream().filter(fault -> fault.kind() == kind).toList();
  }
}
