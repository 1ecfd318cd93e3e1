package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.Optional;

/** Clients that neither the sources, the tables nor the settings describe. */
record UnknownClients(Catalogue catalogue, EffectReporter reporter) implements LibrarySemantics {

  /** Judges the {@code execute()} of an SDK's request object by the call that has made it. */
  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (!invocation.method().equals("execute")
        || !invocation.arguments().isEmpty()
        || invocation
            .type()
            .filter(type -> type.symbol().isPresent() || catalogue.knows(type.name()))
            .isPresent()) {
      return Optional.empty();
    }
    Optional<Expression.Call> maker =
        Syntax.receiverAt(invocation.site(), invocation.frame())
            .map(request -> Syntax.initialiserOf(request, invocation.frame()).orElse(request))
            .flatMap(UnknownClients::makerInChain);
    if (maker.isEmpty() || IdempotencyNames.isKeyNamedIn(invocation.frame().entered())) {
      return Optional.empty();
    }
    String name = maker.get().name();
    reporter.settle(maker.get().site());
    reporter.happens(
        EffectKind.REMOTE_CALL, name, OperationName.of(name).describe(invocation), invocation);
    return Optional.of(invocation.derivedResult());
  }

  private static Optional<Expression.Call> makerInChain(Expression chain) {
    if (!(chain instanceof Expression.Call call)) {
      return Optional.empty();
    }
    OperationName name = OperationName.of(call.name());
    boolean posts =
        Guess.POSTING_SDK_METHOD.matches(call.name())
            && !call.arguments().isEmpty()
            && name.words().stream().noneMatch(word -> OperationName.of(word).asks());
    return posts ? Optional.of(call) : call.scope().flatMap(UnknownClients::makerInChain);
  }
}
