package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.Optional;

/** Answers the calls with which code asks whether it runs in a transaction. */
record TransactionQueries(SpringBeans beans, FactCollector facts) implements ThirdPartySemantics {
  private static final String MANAGER =
      "org.springframework.transaction.support.TransactionSynchronizationManager";

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(MANAGER);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    Optional<Boolean> answer =
        switch (call.method()) {
          case "isActualTransactionActive", "isSynchronizationActive" ->
              call.isOn(MANAGER) && isSynchronized(Transactions.around(call.frame()))
                  ? Optional.of(true)
                  : Optional.empty();
          case "inTransaction" ->
              SpringTypes.isTemplate(call.typeName()) ? inTransaction(call) : Optional.empty();
          default -> Optional.empty();
        };
    return answer.map(active -> AbstractValue.known(active.toString(), call.site()));
  }

  /**
   * Answers {@code KafkaTemplate.inTransaction}, for which a database transaction counts too. Only
   * a new thread is known to have none, since any other code may have callers that were not read.
   */
  private Optional<Boolean> inTransaction(Invocation call) {
    Transactions open = Transactions.around(call.frame());
    if (call.frame().isIn(ScopeFact.class)
        || (open.database().isPresent() && isTransactional(call))) {
      return Optional.of(true);
    }
    return open.isNone() && call.frame().detachments() > 0 ? Optional.of(false) : Optional.empty();
  }

  private boolean isTransactional(Invocation onTemplate) {
    return onTemplate
        .receiverAttribute(SpringTypes.FACTORY_ATTRIBUTE)
        .flatMap(AbstractValue::onlyObject)
        .flatMap(facts::client)
        .filter(factory -> !factory.identities().isEmpty())
        .isPresent();
  }

  /** A {@code KafkaTransactionManager} does not synchronize unless the application asks it to. */
  private boolean isSynchronized(Transactions open) {
    return open.database().isPresent()
        || (open.kafka().stream()
                .anyMatch(kafka -> kafka.kind() != TransactionScope.Kind.EXECUTE_IN_TRANSACTION)
            && beans.mentions("SYNCHRONIZATION_ON_ACTUAL_TRANSACTION", "SYNCHRONIZATION_ALWAYS"));
  }
}
