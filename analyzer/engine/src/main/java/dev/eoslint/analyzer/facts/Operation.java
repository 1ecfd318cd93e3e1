package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/** What a step of an execution does, in terms that all frameworks share. */
public sealed interface Operation {

  /** Operations without details. */
  enum Basic implements Operation {
    DATABASE_WRITE,
    /** Any other lasting work, such as a request or a mail. */
    OTHER_EFFECT,
    ACKNOWLEDGE,
    /** Acknowledges a message of a broker other than Kafka. */
    ACKNOWLEDGE_OTHER_BROKER,
    /** The listener manages its position itself: it rejects the record, seeks or commits. */
    REPOSITION,
    /** Waits for a future or for other threads. */
    WAIT
  }

  /**
   * Sends a record.
   *
   * @param producer who sends it, if that is known
   * @param template the rules of the framework that sends it in the transaction of the thread;
   *     empty for a plain client
   * @param failsCommit whether each failure of it also fails the commit of its transaction
   */
  record Send(
      Value topic, Optional<ClientFact> producer, Optional<Template> template, boolean failsCommit)
      implements Operation {

    /** Creates a send that can fail and leave its transaction usable. */
    public Send(Value topic, Optional<ClientFact> producer, Optional<Template> template) {
      this(topic, producer, template, false);
    }
  }

  /**
   * What holds for a send that a framework makes.
   *
   * @param configurationComplete whether the producer's settings are in the sources
   * @param needsTransaction whether a transactional producer refuses to send without a transaction
   * @param wording how the framework explains the mistakes around this send
   */
  record Template(boolean configurationComplete, boolean needsTransaction, Wording wording) {}

  /**
   * Returns the operation that {@code effect} is; nothing for a read or a best-effort push message.
   */
  static Optional<Operation> of(Effect effect) {
    if (effect.repetition() == Effect.Repetition.READS_ONLY
        || effect.kind() == EffectKind.NOTIFICATION) {
      return Optional.empty();
    }
    FailureDomain domain = effect.kind().domain();
    boolean database =
        domain == FailureDomain.RELATIONAL_DATABASE || domain == FailureDomain.NOSQL_DATABASE;
    return Optional.of(database ? Basic.DATABASE_WRITE : Basic.OTHER_EFFECT);
  }
}
