package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Framework;
import java.util.Optional;

/**
 * Tells whether the producer of a send is transactional. Both answers are no if that is unknown.
 */
public final class Producers {

  private final boolean withoutTransactions;

  public Producers(FactCollector facts) {

    this.withoutTransactions =
        facts.producers().stream().allMatch(producer -> producer.identities().isEmpty());
  }

  /**
   * Returns whether the sources show if a producer sends in transactions. In SmallRye and Micronaut
   * only code begins one, so no setting from outside can.
   */
  public static boolean showsTransactions(ClientFact producer) {
    return producer.framework() == Framework.SMALLRYE
        || producer.framework() == Framework.MICRONAUT_KAFKA
        || producer.isComplete();
  }

  boolean isTransactional(TracedStep send) {
    return producerOf(send).filter(producer -> !producer.identities().isEmpty()).isPresent();
  }

  public boolean isPlain(TracedStep send) {
    boolean known =
        producerOf(send)
            .filter(producer -> producer.identities().isEmpty() && showsTransactions(producer))
            .isPresent();
    return known
        || (templateOf(send).filter(Operation.Template::configurationComplete).isPresent()
            && showsNoTransaction(send));
  }

  /**
   * Returns whether only unseen configuration could make the send transactional. That would not
   * make it atomic with a database write either.
   */
  boolean isPlainInSources(TracedStep send) {
    return isPlain(send) || (isManaged(send) && showsNoTransaction(send));
  }

  private boolean showsNoTransaction(TracedStep send) {
    return withoutTransactions && !isTransactional(send) && send.transactions().kafka().isEmpty();
  }

  /** Returns whether the send throws unless the thread has a transaction. */
  boolean needsTransaction(TracedStep send) {
    return isTransactional(send)
        && templateOf(send).filter(Operation.Template::needsTransaction).isPresent();
  }

  static boolean isManaged(TracedStep step) {
    return templateOf(step).isPresent();
  }

  /** Returns what the framework that makes {@code send} says about {@code mistake}. */
  public static Explanation explain(TracedStep send, Mistake mistake) {
    return templateOf(send)
        .map(template -> template.wording().of(mistake))
        .orElse(Explanation.NONE);
  }

  private static Optional<Operation.Template> templateOf(TracedStep step) {
    return step.operation() instanceof Operation.Send send ? send.template() : Optional.empty();
  }

  static Optional<ClientFact> producerOf(TracedStep step) {
    return step.operation() instanceof Operation.Send send ? send.producer() : Optional.empty();
  }
}
