package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Event.Trait;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.ProducerState;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns a call on a Kafka producer or consumer into a trace event. It adds what the client's
 * tracked state shows at that point, such as the open transactions or a {@code beginTransaction()}
 * in the wrong state.
 */
public record ClientCalls(FactCollector facts) {

  List<Event.ClientCall> describe(Invocation call) {
    if (!KafkaTypes.isProducer(call.type()) && !KafkaTypes.isConsumer(call.type())) {
      return List.of();
    }
    List<Integer> clients = call.receivers();
    return clients.isEmpty()
        ? List.of(
            new Event.ClientCall(
                call.method(), -1, Optional.empty(), List.of(), Set.of(), Grounds.NONE))
        : clients.stream().map(client -> describe(client, call)).toList();
  }

  private Event.ClientCall describe(int client, Invocation call) {
    List<ScopeFact> open =
        OpenTransactions.of(client, call.state()).stream()
            .map(InTransaction::scope)
            .distinct()
            .toList();
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    Grounds grounds = Grounds.NONE;
    switch (call.method()) {
      case "beginTransaction" -> grounds = begunWrongly(client, call);
      case "initTransactions" -> grounds = initializedAgain(client, call);
      case "commitTransaction" -> grounds = committedAfterFailure(client, call);
      case "send" -> {
        if (open.isEmpty()
            && (statuses(client, InTransaction.class, call).findAny().isPresent()
                || isBegunElsewhere(client, call))) {
          traits.add(Trait.PERHAPS_IN_TRANSACTION);
        }
      }
      default -> {}
    }
    return new Event.ClientCall(call.method(), client, facts.client(client), open, traits, grounds);
  }

  /** A wrapper of a producer that is passed in can begin in one method and send in another. */
  private boolean isBegunElsewhere(int producer, Invocation send) {
    return facts.client(producer).isEmpty()
        && CalledNames.in(send.frame().type().declaration()).contains("beginTransaction");
  }

  private static <T> Stream<T> statuses(int client, Class<T> form, Invocation call) {
    return call.state().statuses(client).stream().filter(form::isInstance).map(form::cast);
  }

  private static Grounds begunWrongly(int producer, Invocation begin) {
    Set<Typestate> statuses = begin.state().statuses(producer);
    Sightings sightings = Sightings.before(begin, producer);
    if (statuses(producer, InTransaction.class, begin).anyMatch(sightings::isLeftOpen)) {
      return Grounds.open(
              Doubt.LOSS_AND_DUPLICATE,
              begin.site(),
              "beginTransaction() can be called in an open transaction, so it throws.",
              "Commit or abort each transaction before the next one begins.")
          .reportedBy("transaction-not-completed");
    }
    boolean uninitialized =
        !statuses.isEmpty()
            && statuses.stream().allMatch(ProducerTypestate.Created.class::isInstance);
    return uninitialized
        ? Grounds.open(
                Doubt.LOSS_AND_DUPLICATE,
                begin.site(),
                "No call of initTransactions() is seen before this transaction.",
                "Call it once after the producer is created.")
            .reportedBy("init-transactions-missing")
        : Grounds.NONE;
  }

  private static Grounds initializedAgain(int producer, Invocation call) {
    return statuses(producer, ProducerTypestate.Ready.class, call).findAny().isPresent()
            && statuses(producer, ProducerTypestate.Created.class, call).findAny().isEmpty()
        ? Grounds.open(
                Doubt.LOSS_AND_DUPLICATE,
                call.site(),
                "initTransactions() is called again, so it throws.",
                "Call it once after the producer is created.")
            .reportedBy("init-transactions-repeated")
        : Grounds.NONE;
  }

  /**
   * The search only fails calls that leave the process, so a swallowed failure of a computation is
   * taken from the producer's typestate. A failed future fails the commit as well.
   */
  private static Grounds committedAfterFailure(int producer, Invocation commit) {
    return Grounds.all(
        statuses(producer, InTransaction.class, commit)
            .flatMap(open -> open.caught().stream())
            .filter(caught -> caught.onlyReports() || caught.leftOut().isPresent())
            .filter(caught ->
                !Failures.isOfFuture(caught.simpleName())
                    && !Failures.isOfBadRecord(caught.simpleName()))
            .sorted(Comparator.comparing(ProducerState.Caught::handler))
            .map(caught ->
                Grounds.broken(
                    Harm.LOSS,
                    caught.handler(),
                    "%s is swallowed and the transaction is still committed."
                        .formatted(caught.simpleName()))));
  }
}
