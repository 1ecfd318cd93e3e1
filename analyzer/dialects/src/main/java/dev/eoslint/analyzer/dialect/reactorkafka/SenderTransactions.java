package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.inject.Guards;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.reactor.Downstream;
import dev.eoslint.analyzer.dialect.reactor.ElementContext;
import dev.eoslint.analyzer.dialect.reactor.Path;
import dev.eoslint.analyzer.dialect.reactor.Publisher;
import dev.eoslint.analyzer.dialect.reactor.PublisherSource;
import dev.eoslint.analyzer.dialect.reactor.Subscription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The transactions of senders, and the methods of {@code TransactionManager}.
 *
 * <p>Source: {@code DefaultTransactionManager}. A transaction belongs to the producer, not to a
 * thread.
 */
final class SenderTransactions implements ThirdPartySemantics, PublisherSource {

  /** Attribute of a transaction manager: its sender. */
  static final String SENDER = "sender";

  private static final String BEGIN = "begin";
  private static final String SEND_OFFSETS = "sendOffsets";
  private static final String COMMIT = "commit";
  private static final String ABORT = "abort";
  private static final Set<String> OF_MANAGER = Set.of(BEGIN, SEND_OFFSETS, COMMIT, ABORT);

  private final FactCollector facts;
  private final Clients clients;
  private final Set<Site> commitCalls = new HashSet<>();

  /** The commits that take effect, each with how often execution had changed threads before. */
  private final Map<Site, Integer> subscribedCommits = new HashMap<>();

  SenderTransactions(FactCollector facts, Clients clients) {
    this.facts = facts;
    this.clients = clients;
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return call.receiver()
        .filter(any -> call.isOn(ReactorKafkaTypes.MANAGER) && OF_MANAGER.contains(call.method()))
        .map(manager -> onManager(manager, call));
  }

  @Override
  public boolean subscribe(
      Publisher origin, Subscription subscription, Path path, Downstream downstream) {
    switch (origin.operator()) {
      case BEGIN -> downstream.empty(begin(origin, path).elsewhere());
      case SEND_OFFSETS -> {
        facts.addToEnclosing(
            new Action.OffsetCommit(origin.site(), Action.Means.TRANSACTION, path.frame().path()),
            path.codeFrame());
        downstream.empty(path.elsewhere());
      }
      case COMMIT, ABORT -> end(origin, path, downstream);
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a commit in a callback, or one that nothing is seen to subscribe to, may belong
   * to a chain that is subscribed to in {@code frame}.
   */
  boolean mayCommitOutOfView(Frame frame) {
    return commitCalls.stream()
        .anyMatch(
            call -> subscribedCommits.getOrDefault(call, Integer.MAX_VALUE) > frame.detachments());
  }

  private AbstractValue onManager(AbstractValue manager, Invocation call) {
    AbstractValue sender = call.state().attribute(manager, SENDER).orElseGet(AbstractValue::opaque);
    if (call.method().equals(BEGIN)) {
      noteConcurrency(sender, call);
    } else if (call.method().equals(COMMIT)) {
      commitCalls.add(call.site());
    }
    return Publisher.origin(call.method(), List.of(sender), false, call);
  }

  /** Reports a transaction that several threads begin on a shared sender at {@code call}. */
  void noteConcurrency(AbstractValue sender, Invocation call) {
    Frame frame = call.frame();
    List<MethodSymbol> methods = frame.entered();
    if (frame.isStartup()
        || methods.isEmpty()
        || !frame.locks().isEmpty()
        || Guards.canKeepOut(methods)
        || Reception.around(frame).isPresent()
        || methods.stream()
            .anyMatch(
                // With these calls a handler can pass its work to one serial subscriber.
                method ->
                    CalledNames.in(method.declaration()).stream()
                        .anyMatch(name -> LibraryMethod.EMITS.has(name) || name.equals("offer")))) {
      return;
    }
    clients
        .of(sender)
        .filter(clients::isSingleton)
        .ifPresent(producer ->
            Handlers.threads(methods.get(0))
                .ifPresent(threads ->
                    facts.see(
                        new ConcurrentTransaction(
                            call.site(),
                            threads,
                            methods.get(0).declaration().nameSite(),
                            Optional.of(producer.creation()),
                            frame.path(),
                            Explanation.ofFix(
                                "Pass the records of all callers through one sink to a single sendTransactionally().")))));
  }

  /**
   * Returns {@code path} inside a new transaction of the sender that {@code origin} names first.
   */
  Path begin(Publisher origin, Path path) {
    ScopeFact transaction =
        facts.addLibraryScope(
            origin.site(), path.frame().path(), clients.of(origin.arguments().get(0)));

    ElementContext context =
        path.context().orElseGet(() -> ElementContext.of(Optional.empty(), List.of()));
    return path.with(
        context.withScopes(
            Stream.concat(context.scopes().stream(), Stream.of(transaction)).toList()));
  }

  private void end(Publisher origin, Path path, Downstream downstream) {
    Frame frame = path.codeFrame();
    Optional<Reception> reception = Reception.around(frame);
    if (origin.operator().equals(COMMIT)) {
      boolean inTurn =
          reception
                  .filter(
                      each -> each.source.subscriber().conditions().containsAll(frame.conditions()))
                  .isPresent()
              && !frame.handlesException()
              && path.context().flatMap(ElementContext::merge).isEmpty();
      reception.ifPresent(each -> each.commits.merge(origin.site(), inTurn, Boolean::logicalAnd));
      subscribedCommits.merge(
          origin.site(), reception.isPresent() ? 0 : frame.detachments(), Math::min);
      path.mayFail();
    } else if (!frame.handlesException()) {
      reception.ifPresent(each -> each.deliberateAborts.add(origin.site()));
    } else {
      Site handler = frame.innermost(Frame.ExceptionHandler.class).orElseThrow().site();
      reception.ifPresent(each -> each.aborts.put(origin.site(), handler));
    }
    downstream.empty(
        path.mapContext(context ->
                context.withScopes(
                    context.scopes().stream()
                        .filter(scope -> !(scope instanceof ScopeFact))
                        .toList()))
            .elsewhere());
  }
}
