package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Explanation;
import java.util.EnumMap;
import java.util.Map;

/** How one framework explains the hazards that are found in the trace of an execution. */
public record Wording(Map<Mistake, Explanation> explanations) {

  /** Leaves all words to the rules. */
  public static final Wording NEUTRAL = new Wording(Map.of());

  /** The hazards whose cause or fix depends on the framework. */
  public enum Mistake {
    /** A {@code catch} in the listener only logs. */
    SWALLOWED_FAILURE,
    /** The same, and the framework's Kafka transaction then commits. */
    SWALLOWED_FAILURE_IN_TRANSACTION,
    /** The record is acknowledged although its processing has failed. */
    ACKNOWLEDGED_FAILURE,
    /** An error handler or failure strategy drops the record. */
    DROPPED_RECORD,
    /** An error handler ends the failure, and the framework's Kafka transaction then commits. */
    HANDLED_FAILURE_IN_TRANSACTION,
    /** A retry topic takes the record, and the framework's Kafka transaction then commits. */
    RETRY_TOPIC_IN_TRANSACTION,
    ACKNOWLEDGED_BEFORE_WORK,
    ACKNOWLEDGED_BEFORE_DATABASE_COMMIT,
    /** The offset is committed while another thread does the work. */
    HANDED_OFF,
    ACKNOWLEDGED_OUT_OF_ORDER,
    /** The offset is committed whether or not a send succeeds. */
    UNCONFIRMED_SEND,
    /** A row is marked or deleted whether or not its send succeeds. */
    UNCONFIRMED_ROW,
    /** A row is marked or deleted before it is sent. */
    ROW_SETTLED_BEFORE_SEND,
    /** A row is marked or deleted before the Kafka transaction that sends it commits. */
    ROW_SETTLED_BEFORE_COMMIT,
    /** A producer without transactions sends inside a Kafka transaction. */
    PLAIN_PRODUCER,
    /** A send commits in a second transaction, inside the first. */
    NESTED_TRANSACTION,
    /** The same in a method that callers without a transaction may share. */
    NESTED_TRANSACTION_IN_HELPER,
    /** A transactional producer sends on a thread without a transaction. */
    OTHER_THREAD,
    /** A send joins a database transaction that has completed. */
    AFTER_COMPLETION
  }

  public Wording {
    explanations = Map.copyOf(explanations);
  }

  /** Returns this wording with another explanation for {@code mistake}. */
  public Wording with(Mistake mistake, Explanation explanation) {
    Map<Mistake, Explanation> changed = new EnumMap<>(Mistake.class);
    changed.putAll(explanations);
    changed.put(mistake, explanation);
    return new Wording(changed);
  }

  /** Returns this wording with {@code fix} as all that it says about {@code mistake}. */
  public Wording withFix(Mistake mistake, String fix) {
    return with(mistake, Explanation.ofFix(fix));
  }

  public Explanation of(Mistake mistake) {
    return explanations.getOrDefault(mistake, Explanation.NONE);
  }
}
