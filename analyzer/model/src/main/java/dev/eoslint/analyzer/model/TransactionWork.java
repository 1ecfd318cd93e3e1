package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * The work in and beside Kafka transactions that is no finding, and to which the main checks give
 * an outcome.
 */
public record TransactionWork(
    List<UnreadCall> unreadCalls,
    List<SwitchedOffCall> switchedOffCalls,
    List<SenderEffect> senderEffects,
    List<SenderCall> senderCalls,
    List<EntityChange> entityChanges,
    List<CallUse> callUses) {

  /** Copies the lists. */
  public TransactionWork {
    unreadCalls = List.copyOf(unreadCalls);
    switchedOffCalls = List.copyOf(switchedOffCalls);
    senderEffects = List.copyOf(senderEffects);
    senderCalls = List.copyOf(senderCalls);
    entityChanges = List.copyOf(entityChanges);
    callUses = List.copyOf(callUses);
  }
}
