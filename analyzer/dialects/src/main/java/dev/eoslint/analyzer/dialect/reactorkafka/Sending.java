package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.reactor.Downstream;
import dev.eoslint.analyzer.dialect.reactor.ElementContext;
import dev.eoslint.analyzer.dialect.reactor.Path;
import dev.eoslint.analyzer.dialect.reactor.Publisher;
import dev.eoslint.analyzer.dialect.reactor.PublisherSource;
import dev.eoslint.analyzer.dialect.reactor.Subscription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The methods of a sender. Nothing happens before a subscription.
 *
 * <p>Source: {@code DefaultKafkaSender} and {@code ReactiveKafkaProducerTemplate}.
 */
record Sending(FactCollector facts, Clients clients, SenderTransactions transactions)
    implements LibrarySemantics, PublisherSource {

  private static final String COMPLETION = "completion";
  private static final String SEND = "send of records";
  private static final String SEND_IN_TRANSACTION = "send of records in one transaction";
  private static final String SEND_IN_TRANSACTIONS = "send of records in several transactions";

  private static final Set<String> SENDS = Set.of(SEND, SEND_IN_TRANSACTION, SEND_IN_TRANSACTIONS);

  private static final Operation.Template IN_LISTENER =
      new Operation.Template(
          false,
          false,
          Wording.NEUTRAL.withFix(
              Mistake.UNCONFIRMED_SEND,
              "Wait for the send with block() instead of subscribe(), and let its exception reach the error handler."));

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.isOn(ReactorKafkaTypes.OUTBOUND)) {
      return call.receiverAs(LibraryObject.class).flatMap(outbound -> onOutbound(outbound, call));
    }
    boolean onSender =
        ReactorKafkaTypes.of(call).equals(ReactorKafkaTypes.SENDER)
            || call.isOn(ReactorKafkaTypes.PRODUCER_TEMPLATE);
    return call.receiver().filter(any -> onSender).flatMap(sender -> onSender(sender, call));
  }

  private Optional<AbstractValue> onSender(AbstractValue sender, Invocation call) {
    return switch (call.method()) {
      case "transactionManager" ->
          Optional.of(
              call.newObject(ReactorKafkaTypes.MANAGER, Map.of(SenderTransactions.SENDER, sender)));
      case "createOutbound" ->
          Optional.of(outbound(sender, Publisher.origin("empty", List.of(), false, call), call));
      case "send" -> Optional.of(send(SEND, sender, call));
      case "sendTransactionally" -> {
        transactions.noteConcurrency(sender, call);
        yield Optional.of(
            send(
                !call.isOn(ReactorKafkaTypes.PRODUCER_TEMPLATE)
                    ? SEND_IN_TRANSACTIONS
                    : SEND_IN_TRANSACTION,
                sender,
                call));
      }
      default -> Optional.empty();
    };
  }

  /** An outbound gateway collects sends, and {@code then()} completes after all of them. */
  private static Optional<AbstractValue> onOutbound(LibraryObject outbound, Invocation call) {
    Optional<AbstractValue> before = outbound.attribute(COMPLETION);
    if (call.method().equals("then") && call.arguments().isEmpty()) {
      return before;
    }
    return outbound
        .attribute(SenderTransactions.SENDER)
        .filter(any -> call.method().equals("send"))
        .map(sender ->
            outbound(
                sender,
                Publisher.origin(
                    "when", List.of(before.orElseThrow(), send(SEND, sender, call)), false, call),
                call));
  }

  private static AbstractValue outbound(
      AbstractValue sender, AbstractValue completion, Invocation call) {
    return call.newObject(
        ReactorKafkaTypes.OUTBOUND,
        Map.of(SenderTransactions.SENDER, sender, COMPLETION, completion));
  }

  /** A template also takes one record, or its parts with the topic first. */
  private static AbstractValue send(String name, AbstractValue sender, Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    boolean many =
        !call.isOn(ReactorKafkaTypes.PRODUCER_TEMPLATE)
            || Publisher.isPublisher(first, call.state());
    AbstractValue record =
        call.arguments().size() == 1
            ? first
            : call.newObject(
                ReactorKafkaTypes.SENDER_RECORD,
                Map.of(
                    KafkaClientSemantics.TOPIC,
                    first,
                    "content",
                    AbstractValue.derivedFrom(Sources.ofAll(call.arguments(), call.state()))));
    AbstractValue records = many ? first : Publisher.origin("just", List.of(record), false, call);
    return Publisher.origin(name, List.of(sender, records), many, call);
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    Publisher.originOf(result, state)
        .filter(origin -> SENDS.contains(origin.operator()) && call.contains(origin.site()))
        .ifPresent(send ->
            facts.addHazard(new DeliveryHazard.UnsubscribedSend(send.site(), frame.path())));
  }

  @Override
  public boolean subscribe(
      Publisher origin, Subscription subscription, Path path, Downstream downstream) {
    switch (origin.operator()) {
      case SEND -> send(origin, origin.arguments().get(1), subscription, path, downstream);
      case SEND_IN_TRANSACTION ->
          sendInTransaction(origin, origin.arguments().get(1), subscription, path, downstream);
      case SEND_IN_TRANSACTIONS ->
          subscription.to(
              origin.arguments().get(1),
              path,
              (records, at) ->
                  sendInTransaction(
                      origin,
                      records,
                      subscription,
                      at,
                      (result, after) ->
                          downstream.next(
                              Publisher.fluxOf(result, origin.site(), after.state()), after)));
      default -> {
        return false;
      }
    }
    return true;
  }

  private void send(
      Publisher origin,
      AbstractValue records,
      Subscription subscription,
      Path path,
      Downstream downstream) {
    subscription.to(
        records,
        path,
        (record, at) ->
            downstream.next(
                sendOne(origin, record, subscription, path.observer().isEmpty(), at),
                at.elsewhere()));
  }

  private void sendInTransaction(
      Publisher origin,
      AbstractValue records,
      Subscription subscription,
      Path path,
      Downstream downstream) {
    Path inside = transactions.begin(origin, path);
    List<Frame.EnclosingScope> outside =
        path.context().map(ElementContext::scopes).orElseGet(List::of);
    send(
        origin,
        records,
        subscription,
        inside,
        downstream.through(at -> at.mapContext(context -> context.withScopes(outside))));
  }

  private AbstractValue sendOne(
      Publisher origin,
      AbstractValue record,
      Subscription subscription,
      boolean merged,
      Path path) {
    State state = path.state();
    Frame frame = path.codeFrame();
    AbstractValue sender = origin.arguments().get(0);
    Optional<ClientFact> producer = clients.of(sender);
    Value topic =
        state.objects(record, LibraryObject.class).isEmpty()
            ? Value.unknown()
            : KafkaClientSemantics.topicOf(record, state);
    Optional<ScopeFact> open = frame.innermost(ScopeFact.class);
    boolean plain =
        producer.filter(known -> known.identities().isEmpty() && known.isComplete()).isPresent();
    boolean foreign =
        plain
            || (producer.isPresent()
                && open.flatMap(ScopeFact::producer)
                    .filter(own -> !own.creation().equals(producer.get().creation()))
                    .isPresent());
    Action.Send send =
        new Action.Send(origin.site(), topic, foreign && open.isPresent(), frame.path());
    if (open.isPresent()) {
      facts.addToEnclosing(send, frame);
    }
    if (plain) {
      facts.addPlainSend(new Action.Send(origin.site(), topic, false, frame.path()));
    }
    // A listener of another framework commits its offset without waiting for a subscription.
    boolean forgotten = !subscription.isAwaited() && facts.trace().delivery().isPresent();
    TracedStep step =
        facts
            .trace()
            .add(
                new Operation.Send(
                    topic, producer, Optional.of(IN_LISTENER).filter(any -> forgotten)),
                origin.site(),
                List.of(record),
                state,
                frame);
    if (subscription.isAwaited()) {
      facts
          .trace()
          .add(
              Operation.Basic.WAIT,
              origin.site(),
              List.of(AbstractValue.derivedFrom(Set.of(step.id()))),
              state,
              frame);
    }
    Optional<Boolean> stops =
        Clients.option(sender, Options.STOPS_ON_ERROR, state)
            .map(flag -> flag.text().map(Boolean::parseBoolean))
            .orElseGet(() -> Optional.of(true));
    Reception.around(frame)
        .ifPresent(reception ->
            reception.outputs.add(
                new Reception.Output(step, producer, open.filter(any -> !foreign), stops, merged)));
    path.mayFail();
    Map<String, AbstractValue> result = new LinkedHashMap<>();
    state
        .attribute(record, ReactorKafkaSemantics.CORRELATION)
        .ifPresent(correlation -> result.put(ReactorKafkaSemantics.CORRELATION, correlation));
    return state.reference(
        new LibraryObject(
            JavaType.library(ReactorKafkaTypes.SENDER_RESULT), Optional.of(origin.site()), result));
  }
}
