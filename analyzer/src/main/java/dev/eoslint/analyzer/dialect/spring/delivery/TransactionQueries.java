package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import java.util.Optional;

/** Answers the calls with which code asks whether it runs in a transaction, where it does. */
final class TransactionQueries implements ThirdPartySemantics {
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
              call.isOn(MANAGER) && Transactions.around(call.frame()).database().isPresent();
          case "inTransaction" ->
              SpringTypes.isTemplate(call.typeName()) && call.frame().isIn(ScopeFact.class);
          default -> false;
        };
    return active ? Optional.of(AbstractValue.known("true", call.site())) : Optional.empty();
  }
}
