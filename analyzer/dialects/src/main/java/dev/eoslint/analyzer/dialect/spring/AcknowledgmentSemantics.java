package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.model.Action;
import java.util.Optional;

/**
 * {@code Acknowledgment}: a container that holds no transaction open commits the acknowledged
 * offset with its consumer, at once or when the listener has returned, whatever transactions the
 * listener opens.
 */
record AcknowledgmentSemantics(FactCollector facts) implements LibrarySemantics {

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.calls(SpringTypes.ACKNOWLEDGMENT, "nack")) {
      facts.trace().add(Operation.Basic.REPOSITION, invocation);
    }
    if (!invocation.calls(SpringTypes.ACKNOWLEDGMENT, "acknowledge")) {
      return Optional.empty();
    }
    facts.trace().add(Operation.Basic.ACKNOWLEDGE, invocation);
    facts
        .ownTransaction(invocation.frame())
        .ifPresent(transaction ->
            transaction.add(
                Actions.withPath(
                    new Action.OffsetCommit(
                        invocation.site(), Action.Means.CONSUMER, invocation.frame().path()),
                    transaction.pathFrom(invocation.frame().path()))));
    return Optional.of(AbstractValue.opaque());
  }
}
