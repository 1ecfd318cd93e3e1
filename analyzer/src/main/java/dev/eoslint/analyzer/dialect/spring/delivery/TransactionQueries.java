package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.Optional;

/** Answers the calls with which code asks whether it runs in a transaction, where it does. */
record TransactionQueries(SpringBeans beans) implements ThirdPartySemantics {
  private static final String MANAGER =
      "org.springframework.transaction.support.TransactionSynchronizationManager";

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(MANAGER);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    boolean active =
        switch (call.method()) {
          case "isActualTransactionActive", "isSynchronizationActive" ->
              call.isOn(MANAGER) && isSynchronized(Transactions.around(call.frame()));
          case "inTransaction" ->
              SpringTypes.isTemplate(call.typeName()) && call.frame().isIn(ScopeFact.class);
          default -> false;
        };
    return active ? Optional.of(AbstractValue.known("true", call.site())) : Optional.empty();
  }

  /** A {@code KafkaTransactionManager} does not synchronize unless the application asks it to. */
  private boolean isSynchronized(Transactions open) {
    return open.database().isPresent()
        || (open.kafka().stream()
                .anyMatch(kafka -> kafka.kind() != TransactionScope.Kind.EXECUTE_IN_TRANSACTION)
            && beans.mentions("SYNCHRONIZATION_ON_ACTUAL_TRANSACTION", "SYNCHRONIZATION_ALWAYS"));
  }
}
