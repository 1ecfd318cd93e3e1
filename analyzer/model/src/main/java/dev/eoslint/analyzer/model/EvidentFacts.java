package dev.eoslint.analyzer.model;

import java.util.List;

/** What the syntax shows, whether or not the interpreter could follow it. */
public record EvidentFacts(
    List<EvidentTransaction> transactions,
    List<TopicSource> topics,
    List<UnreadCall> unreadCalls,
    List<ConstantId> constantIds,
    List<SwitchedOffCall> switchedOff,
    List<SenderEffect> senderEffects,
    List<SenderCall> senderCalls,
    List<EntityChange> entityChanges,
    List<UnreadInput> unreadInputs,
    List<NeededProperty> neededProperties) {
  static final EvidentFacts NONE =
      new EvidentFacts(
          List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
          List.of(), List.of());

  /** Copies the lists. */
  public EvidentFacts {
    transactions = List.copyOf(transactions);
    topics = List.copyOf(topics);
    unreadCalls = List.copyOf(unreadCalls);
    constantIds = List.copyOf(constantIds);
    switchedOff = List.copyOf(switchedOff);
    senderEffects = List.copyOf(senderEffects);
    senderCalls = List.copyOf(senderCalls);
    entityChanges = List.copyOf(entityChanges);
    unreadInputs = List.copyOf(unreadInputs);
    neededProperties = List.copyOf(neededProperties);
  }
}
