package dev.eoslint.analyzer.dialect.smallrye;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.Guards;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.mutiny.LazyCalls;
import dev.eoslint.analyzer.dialect.mutiny.Subscription;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.MessagingTypes;
import dev.eoslint.analyzer.dialect.smallrye.listener.ListenerRun;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The transactions of {@code KafkaTransactions}.
 *
 * <p>Source: {@code KafkaTransactionsImpl} of SmallRye. The overloads that take a message or its
 * metadata send its offset with the consumer's group metadata, and reset the consumer on an abort.
 */
record TransactionSemantics(Emitters emitters, FactCollector facts)
    implements LibrarySemantics, LazyCalls {

  private static final String BLOCKING = "withTransactionAndAwait";
  private static final Set<String> BEGINS =
      Set.of("withTransaction", "withTransactionAndAck", BLOCKING);

  private Optional<Channel> channelOf(Invocation call) {
    return BEGINS.contains(call.method())
            && call.isOn(MessagingTypes.TRANSACTIONS)
            && !call.arguments().isEmpty()
        ? emitters.channelOf(call)
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return channelOf(call)
        .map(channel -> {
          overlap(channel, call).ifPresent(facts::see);
          return call.method().equals(BLOCKING)
              ? run(channel, call, Subscription.awaited(facts.trace()))
              : LazyCalls.defer(call);
        });
  }

  @Override
  public Optional<AbstractValue> subscribed(Invocation call, Subscription subscription) {
    return channelOf(call).map(channel -> run(channel, call, subscription));
  }

  private AbstractValue run(Channel channel, Invocation call, Subscription subscription) {
    ScopeFact scope =
        facts.addLibraryScope(call.site(), call.frame().path(), Optional.of(channel.client()));

    Optional<ListenerRun> listener = ListenerRun.around(call.frame());
    boolean withOffsets = call.arguments().size() > 1;
    if (withOffsets) {
      scope.add(
          new Action.OffsetCommit(
              call.site(), Action.Means.TRANSACTION_WITH_GROUP_METADATA, List.of()));
      listener.ifPresent(run -> run.commitsIn(scope, call.frame(), subscription.isAwaited()));
      if (!call.frame().handled().isEmpty()) {
        // A handler around the call sees a failure only after the consumer has been reset.
        facts.trace().add(Operation.Basic.REPOSITION, call);
      }
    }
    AbstractValue emitter =
        Emitters.create(
            JavaType.library(MessagingTypes.TRANSACTIONAL_EMITTER),
            channel.name(),
            call.site(),
            call.state());
    Execution inside = new Execution(call.state(), call.frame().inScope(scope), call.engine());
    AbstractValue work = call.arguments().get(call.arguments().size() - 1);
    AbstractValue item =
        subscription.to(
            call.engine()
                .run(work, List.of(emitter), call.state(), inside.frame(), Timing.IN_PLACE),
            inside);
    if (!withOffsets && scope.actions().stream().anyMatch(Action.Send.class::isInstance)) {
      listener.ifPresent(run -> run.sendsIn(scope, subscription.isAwaited()));
    }
    return item;
  }

  /** Without a pool, a second call throws until the transaction of the first has ended. */
  private static Optional<ConcurrentTransaction> overlap(Channel channel, Invocation call) {
    Frame frame = call.frame();
    boolean pooled =
        !channel.hasDefault("pooled-producer.enabled", "false")
            || !channel.hasDefault("pooled-producer", "false");
    if (pooled || frame.detachments() > 0 || frame.entered().isEmpty() || isGuarded(frame)) {
      return Optional.empty();
    }
    MethodSymbol entry = frame.entered().get(0);
    return ListenerRun.around(frame)
        .flatMap(ListenerRun::concurrency)
        .map(cause -> overlap(channel, call, ConcurrentTransaction.Threads.LISTENERS, cause))
        .or(() ->
            Handlers.threads(entry)
                .map(threads -> overlap(channel, call, threads, entry.declaration().nameSite())));
  }

  private static boolean isGuarded(Frame frame) {
    return !frame.locks().isEmpty()
        || Guards.canKeepOut(frame.entered())
        || frame.entered().stream()
            .map(MethodSymbol::declaration)
            .anyMatch(method ->
                CalledNames.in(method).contains("isTransactionInProgress")
                    || method.hasAnnotation("Retry"));
  }

  private static ConcurrentTransaction overlap(
      Channel channel, Invocation call, ConcurrentTransaction.Threads threads, Site cause) {
    String fix =
        threads == ConcurrentTransaction.Threads.REQUESTS
            ? "Let one call in at a time with @Bulkhead(1). Or, from SmallRye 4.34, set "
                + channel.assignment("pooled-producer.enabled", "true")
            : "Run the listener ordered, with a concurrency of 1.";
    return new ConcurrentTransaction(
        call.site(),
        threads,
        cause,
        Optional.of(channel.client().creation()),
        call.frame().path(),
        Explanation.NONE
            .withWhy(
                "KafkaTransactions runs one transaction at a time, and throws IllegalStateException"
                    + " for a call that overlaps it.")
            .withFix(fix));
  }
}
