package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.PendingWrites;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import java.util.List;
import java.util.Optional;

/**
 * Spring's {@code TransactionTemplate} on anything but a Kafka transaction manager. On the manager
 * of a database it commits when its callback returns.
 */
public record DatabaseTransactions(Catalogue catalogue, EffectReporter reporter)
    implements ThirdPartySemantics {

  /** The attribute of a template that holds its manager. */
  public static final String MANAGER = "transaction manager";

  private static final String TEMPLATE =
      "org.springframework.transaction.support.TransactionTemplate";

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    boolean executes = invocation.isOn(TEMPLATE) && invocation.method().startsWith("execute");
    Optional<AbstractValue> callback = invocation.argument(0);
    if (!executes || callback.isEmpty()) {
      return Optional.empty();
    }
    boolean database = isOnDatabase(invocation);
    if (database) {
      PendingWrites.take(invocation.state());
    }
    Frame inside = TransactionBoundary.inDatabase(invocation.frame(), invocation.site());
    List<AbstractValue> status = List.of(AbstractValue.opaque());
    AbstractValue result =
        invocation
            .engine()
            .run(callback.get(), status, invocation.state(), inside, Timing.IN_PLACE);
    if (database) {
      reporter.commits(EffectReporter.callOf(invocation), invocation);
    }
    return Optional.of(result);
  }

  private boolean isOnDatabase(Invocation invocation) {
    return invocation
        .receiverAttribute(MANAGER)
        .flatMap(new CallObjects(invocation)::typeOf)
        .filter(type -> catalogue.isMarked("database-manager", type))
        .isPresent();
  }
}
