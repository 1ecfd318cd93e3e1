package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** Decides which transaction a send to a binding belongs to, and states how it is confirmed. */
record SendPlacement(FactCollector facts, BinderClients clients) {

  /** Adds a send at {@code site} to what encloses it. */
  void add(Output output, Value topic, Site site, Frame frame) {
    Action.Send send = new Action.Send(site, topic, false, frame.path());
    Optional<ScopeFact> open = frame.innermost(ScopeFact.class);
    boolean joins = open.filter(scope -> mayJoin(output, scope)).isPresent();
    if (open.isPresent() && !joins && !frame.handlesException()) {
      facts.addHazard(stray(output, send, open.get()));
    }
    Optional<PipelineFact> topology = facts.streams().stepAround(frame);
    if (topology.isPresent()) {
      topology.get().add(new Action.Send(site, topic, true, topology.get().pathFrom(frame.path())));
    } else if (output.isPlain()) {
      facts.addPlainSend(send);
    } else if (!joins && output.mode() == Output.Mode.TRANSACTIONAL) {
      ScopeFact own = ownTransaction(output, send);
      facts.processing(frame).ifPresent(pipeline -> pipeline.addOwnTransaction(own));
    } else {
      facts.addToEnclosing(send, frame);
    }
    if (open.filter(scope -> scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER).isEmpty()) {
      output.producer().ifPresent(clients::transactsAlone);
    }
    if (frame.detachments() == 0) {
      Optional<Claim> claim =
          joins && output.isTransactional()
              ? inTransaction(open.orElseThrow(), site)
              : alone(output, site);
      facts.flows().running().ifPresent(flow -> flow.writes(site, topic, output.producer(), claim));
    }
  }

  /** A manager whose producer is not known may have been built on the binder's factory. */
  boolean mayJoin(Output output, ScopeFact transaction) {
    return !output.isPlain()
        && (!output.isTransactional()
            || transaction.producer().isEmpty()
            || clients.isOfBinder(transaction.producer().get(), output.binding()));
  }

  private static DeliveryHazard stray(Output output, Action.Send send, ScopeFact open) {
    return new DeliveryHazard.StraySend(
        send.site(),
        send.topic(),
        output.isPlain()
            ? DeliveryHazard.StraySend.Reason.PLAIN_PRODUCER
            : DeliveryHazard.StraySend.Reason.NESTED_TRANSACTION,
        open.begin(),
        send.path(),
        CloudStreamWording.outsideTransaction(output));
  }

  /** Adds the transaction that a transactional binder opens for one send. */
  ScopeFact ownTransaction(Output output, Action.Send send) {
    ScopeFact own = facts.addLibraryScope(send.site(), send.path(), output.producer());
    own.add(Actions.withPath(send, List.of()));

    output.producer().ifPresent(clients::transactsAlone);
    return own;
  }

  /** Only the container of the same binder is certain to share its transaction with the send. */
  private static Optional<Claim> inTransaction(ScopeFact open, Site send) {
    return open.producer()
        .filter(known -> open.kind() == TransactionScope.Kind.LISTENER_CONTAINER)
        .map(known ->
            new Claim(
                Claim.Confirmation.IN_TRANSACTION,
                send,
                "The binder sends in the container's transaction."));
  }

  /** Returns how a send outside any transaction is confirmed. */
  static Optional<Claim> alone(Output output, Site send) {
    return switch (output.mode()) {
      case TRANSACTIONAL ->
          Optional.of(
              new Claim(
                  Claim.Confirmation.AWAITED,
                  send,
                  "The send commits in a transaction of its own."));
      case SYNCHRONOUS ->
          Optional.of(
              new Claim(
                  Claim.Confirmation.AWAITED,
                  send,
                  "The binding is sync, so the send waits for the broker."));
      case BUFFERED ->
          Optional.of(
              new Claim(
                  Claim.Confirmation.IGNORED,
                  send,
                  "The binding is not sync, so nothing waits for the broker."));
      case UNKNOWN -> Optional.empty();
    };
  }
}
