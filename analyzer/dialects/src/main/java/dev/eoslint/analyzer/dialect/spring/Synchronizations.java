package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.TransactionBoundary.Kind;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The callbacks that code registers with the current transaction. They run on its thread.
 *
 * <p>Source: {@code TransactionSynchronizationUtils} and {@code
 * AbstractPlatformTransactionManager.processCommit}.
 */
final class Synchronizations implements ThirdPartySemantics {

  private static final String CALLBACK =
      "org.springframework.transaction.support.TransactionSynchronization";
  private static final String MANAGER = CALLBACK + "Manager";
  private static final List<String> STATUSES =
      List.of("STATUS_COMMITTED", "STATUS_ROLLED_BACK", "STATUS_UNKNOWN");

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(CALLBACK) || qualifiedName.equals(CALLBACK + "Adapter");
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return knowsType(typeName) && STATUSES.contains(field)
        ? Optional.of(AbstractValue.known(String.valueOf(STATUSES.indexOf(field)), site))
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    Optional<TypeSymbol> type =
        call.calls(MANAGER, "registerSynchronization")
            ? call.argumentAs(0, HeapObject.Instance.class).map(HeapObject.Instance::type)
            : Optional.empty();
    if (type.isEmpty()) {
      return Optional.empty();
    } else if (isInKafkaAlone(call.frame())) {
      if (type.get().project().mentions("setTransactionSynchronization")) {
        run(
            type.get(),
            "afterCompletion",
            List.of(AbstractValue.known("1", call.site())),
            call,
            call.frame().elsewhere().inScope(new KafkaTransactions.AfterAbort()));
      }
      return Optional.empty();
    }
    run(
        type.get(),
        "beforeCommit",
        List.of(AbstractValue.known("false", call.site())),
        call,
        call.frame());
    run(type.get(), "afterCommit", List.of(), call, after(Kind.COMMITTED, call));
    run(
        type.get(),
        "afterCompletion",
        List.of(AbstractValue.known("0", call.site())),
        call,
        after(Kind.COMPLETED, call));
    return Optional.of(AbstractValue.opaque());
  }

  private static Frame after(Kind kind, Invocation call) {
    return call.frame().inScope(new TransactionBoundary(kind, call.site(), call.frame().path()));
  }

  /**
   * A Kafka transaction manager runs no callbacks unless it is told to, and then after the offsets.
   */
  private static boolean isInKafkaAlone(Frame frame) {
    return Transactions.around(frame).isKafkaAlone();
  }

  private static void run(
      TypeSymbol type, String name, List<AbstractValue> arguments, Invocation call, Frame frame) {
    type.methods(name, arguments.size()).stream()
        .findFirst()
        .ifPresent(method ->
            call.engine()
                .invoke(
                    method, call.argumentOrOpaque(0), arguments, call.state(), frame, call.site()));
  }

  /** Returns the name of {@code method} if it is the callback that only a commit leads to. */
  static Optional<Site> afterCommit(MethodSymbol method) {
    return method.declaration().name().equals("afterCommit")
        ? around(method).map(advice -> method.declaration().nameSite())
        : Optional.empty();
  }

  /**
   * What {@code afterCommit} throws reaches the caller, and what {@code afterCompletion} throws is
   * only logged.
   */
  static Optional<AroundAdvice> around(MethodSymbol method) {
    String name = method.declaration().name();
    if (!Set.of("beforeCommit", "afterCommit", "afterCompletion").contains(name)
        || method.owner().superTypeNames().stream().noneMatch(type -> type.startsWith(CALLBACK))) {
      return Optional.empty();
    }
    Site site = method.declaration().nameSite();
    return Optional.of(
        name.equals("beforeCommit")
            ? new AroundAdvice.BeforeCommit(site)
            : new AroundAdvice.AfterCommit(site, name.equals("afterCompletion")));
  }
}
