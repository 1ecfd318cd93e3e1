package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Event.Trait;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Claim.Confirmation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.CauseTexts;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the Kafka sends of a pipeline for its verdict, each with its topic, its producer and how
 * its success is confirmed, as by a transaction or a wait for its future.
 */
public record Outputs(FlowCode code, Search search) {

  /** Returns the outputs. One that a dialect has stated keeps its confirmation. */
  public List<FlowFact.Output> find() {
    List<FlowFact.Output> stated = code.flow().outputs();
    return code.events(Event::isSend).flatMap(send -> outputs(send, stated)).toList();
  }

  private Stream<FlowFact.Output> outputs(Event send, List<FlowFact.Output> stated) {
    List<FlowFact.Output> same =
        stated.stream().filter(output -> output.site().equals(send.site())).toList();
    if (same.isEmpty()) {
      return Stream.of(
          output(send, operation(send).topic(), operation(send).producer(), confirmation(send)));
    }
    return same.stream()
        .map(known ->
            output(
                send,
                known.topic(),
                known.producer(),
                new SendOutcome(known.confirmation(), known.grounds())));
  }

  private FlowFact.Output output(
      Event send, Value topic, Optional<ClientFact> producer, SendOutcome outcome) {
    Grounds grounds = outcome.grounds().and(search.grounds().of(send));
    return new FlowFact.Output(send.site(), topic, producer, outcome.claim(), grounds);
  }

  private static Operation.Send operation(Event send) {
    return (Operation.Send) send.step().orElseThrow().operation();
  }

  private SendOutcome confirmation(Event send) {
    List<Event> visits =
        code.events(event -> event.calls("send") && event.isAt(send.site(), send.frame().path()))
            .toList();
    return visits.isEmpty() ? ofFramework(send) : ofClient(send, visits);
  }

  private SendOutcome ofClient(Event send, List<Event> visits) {
    List<Event.ClientCall> calls =
        visits.stream().flatMap(visit -> visit.as(Event.ClientCall.class).stream()).toList();
    if (calls.stream().allMatch(call -> !call.transactions().isEmpty())) {
      return inTransactions(
          send, calls.stream().flatMap(call -> call.transactions().stream()).toList());
    }
    boolean transactional =
        calls.stream()
                .anyMatch(call ->
                    call.traits().contains(Trait.PERHAPS_IN_TRANSACTION)
                        || !call.transactions().isEmpty())
            || operation(send)
                .producer()
                .filter(producer -> !producer.identities().isEmpty())
                .isPresent();
    if (transactional && !code.isInPlainMode(send)) {
      return SendOutcome.unknown(
          send.site(),
          "The producer is transactional, but this send may run outside a transaction.",
          "Begin, send and commit on one path, without a flag between them.",
          "send-outside-transaction",
          "transactional-id-without-transactions");
    }
    return plain(send);
  }

  private SendOutcome plain(Event send) {
    Site site = send.site();
    Optional<Violation> ignored =
        search
            .violationsOf(send)
            .filter(
                each -> each.cause() == Violation.Cause.UNCONFIRMED_SEND && each.doubt().isEmpty())
            .findFirst();
    if (ignored.isPresent()) {
      return SendOutcome.of(Confirmation.IGNORED, site, CauseTexts.describe(ignored.get()));
    } else if (!search.reaches(send)) {
      return new SendOutcome(
          Optional.empty(), SecondaryGaps.ofUnreachedCall(Grounds.Doubt.LOSS_AND_DUPLICATE, site));
    }
    SendOutcome awaited =
        SendOutcome.of(Confirmation.AWAITED, site, "The code waits for the result of the send.");
    if (code.trace().meanings().isHandedOut(send.step().orElseThrow()) && code.onlyProduces()) {
      return awaited.and(
          Grounds.assumed(site, "Whoever gets the result of the send waits for it."));
    }
    // That no loss was found proves nothing: the search may not know that the send is due.
    return !search.returnsFuture(send)
            || search.noticesFailure(site).orElseGet(() -> Syntax.isAwaited(site, send.frame()))
        ? awaited
        : SendOutcome.unknown(
            site, "Nothing waits for this send.", "Call get() on its future.", "unchecked-send");
  }

  private SendOutcome inTransactions(Event send, List<ScopeFact> open) {
    Site begin = open.get(0).begin();
    if (!open.stream().allMatch(scope -> has("commitTransaction", scope))) {
      return SendOutcome.unknown(
          begin,
          "No commit of this transaction was found.",
          "Commit it in the code that begins it.",
          "transaction-not-completed");
    }
    boolean withOffsets =
        code.loop().isPresent()
            && open.stream().allMatch(scope -> has("sendOffsetsToTransaction", scope));
    if (withOffsets) {
      return SendOutcome.of(
          Confirmation.IN_TRANSACTION,
          send.site(),
          "The send is in the transaction that commits the offsets.");
    }
    return ownTransaction(begin);
  }

  /** Later rounds of a loop begin the same transaction again. */
  private boolean has(String method, ScopeFact transaction) {
    return code.events(event -> event.calls(method))
        .flatMap(event -> event.as(Event.ClientCall.class).stream())
        .flatMap(call -> call.transactions().stream())
        .anyMatch(open ->
            open.begin().equals(transaction.begin()) && open.path().equals(transaction.path()));
  }

  private SendOutcome ownTransaction(Site begin) {
    String text = "The commit of its transaction fails unless the broker has the record.";
    return SendOutcome.of(Confirmation.AWAITED, begin, text);
  }

  private SendOutcome ofFramework(Event send) {
    Transactions around = Transactions.around(send.frame());
    Optional<ClientFact> producer = operation(send).producer();
    producer
        .filter(ClientFact::isIdentityAssumed)
        .map(it ->
            Grounds.assumed(
                it.creation(),
                "The producer that is made from this transactional id is transactional."))
        .ifPresent(code.flow()::note);
    boolean transactional = producer.filter(known -> !known.identities().isEmpty()).isPresent();
    boolean plain =
        producer.filter(known -> known.identities().isEmpty() && known.isComplete()).isPresent();
    if (plain || (around.kafka().isEmpty() && !transactional)) {
      return plain(send);
    } else if (around.kafka().isEmpty()) {
      return withoutKafkaTransaction(send, around);
    } else if ((around.inside(TransactionBoundary.Kind.SUSPENDED).isPresent()
            || around.isFinished())
        && !around.kafkaEndsFirst()) {
      return SendOutcome.unknown(
          send.site(),
          "The enclosing transaction is suspended or has completed at this send.",
          "Send inside the transaction.");
    }
    ScopeFact innermost = around.kafka().get(around.kafka().size() - 1);
    if (innermost.kind() == TransactionScope.Kind.LISTENER_CONTAINER) {
      return inContainerTransaction(send, innermost, producer);
    } else if (!code.onlyProduces()
        && innermost.actions().stream().anyMatch(Action.OffsetCommit.class::isInstance)) {
      return SendOutcome.unknown(
          innermost.begin(),
          "The listener sends offsets to a transaction of its own, which is not followed.",
          "Let the container begin the transaction.");
    } else if (around.kafka().size() > 1
        && innermost.kind() == TransactionScope.Kind.TRANSACTION_TEMPLATE) {
      return SendOutcome.unknown(
          innermost.begin(),
          "It is not known whether this template joins the enclosing transaction.",
          "Send directly in the enclosing transaction.");
    }
    return ownTransaction(innermost.begin());
  }

  private SendOutcome withoutKafkaTransaction(Event send, Transactions around) {
    Optional<TransactionBoundary> synchronizedWith =
        around.boundary().filter(boundary -> !around.isNone());
    if (code.onlyProduces() || code.loop().isPresent() || around.database().isPresent()) {
      return synchronizedWith
          .map(boundary -> ownTransaction(boundary.site()))
          .orElseGet(() -> plain(send));
    }
    return synchronizedWith.isPresent()
        ? ownTransaction(synchronizedWith.get().site())
        : SendOutcome.unknown(
            send.site(),
            "The producer is transactional, but no transaction was found around this send.",
            "Give the listener's container the transaction manager of this producer.",
            "send-outside-transaction");
  }

  private SendOutcome inContainerTransaction(
      Event send, ScopeFact transaction, Optional<ClientFact> producer) {
    transaction.producer().map(ClientFact::creation).ifPresent(code.flow()::reaches);
    SendOutcome joined =
        SendOutcome.of(
            Confirmation.IN_TRANSACTION,
            send.site(),
            "The send is in the transaction that commits the offsets.");
    if (producer.isPresent()
        && transaction.producer().filter(producer.get()::isSameClient).isPresent()) {
      return joined;
    }
    return SendOutcome.unknown(
        send.site(),
        "It is not known whether this send uses the producer of the container's transaction.",
        "Build the template and the transaction manager on one producer factory, and inject the template by name.");
  }
}
