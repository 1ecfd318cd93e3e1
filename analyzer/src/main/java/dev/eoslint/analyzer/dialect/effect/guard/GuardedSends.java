package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.GuardedSend;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Kafka sends that a duplicate check skips once the record is marked as processed. */
public final class GuardedSends {

  private final GuardLedger ledger;
  private final Set<Guard> branchesThatSend = new HashSet<>();
  private final Set<Site> committedOutsideKafka = new HashSet<>();

  public GuardedSends(GuardLedger ledger) {
    this.ledger = ledger;
  }

  /** Records writes that code commits while no Kafka transaction is open, perhaps after a send. */
  public void committedOutsideKafka(List<Effect> writes) {
    writes.forEach(write -> committedOutsideKafka.add(write.site()));
  }

  /** Returns the verdict on a send that has guards, to be called once all code has run. */
  public Optional<Supplier<Optional<? extends Action>>> add(
      Invocation invocation, List<Site> kafkaTransactions) {
    Position send = Position.of(invocation, kafkaTransactions);
    branchesThatSend.addAll(send.guards());
    if (send.guards().isEmpty() || invocation.frame().handlesException()) {
      return Optional.empty();
    }
    Set<Guard> marked =
        send.guards().stream()
            .filter(guard -> Checks.isMarked(guard.check(), invocation.state()))
            .collect(Collectors.toSet());
    List<CallStep> path = invocation.frame().path();
    return Optional.of(
        () ->
            send.guards().stream()
                .filter(this::skipsRetry)
                .flatMap(guard -> guarded(send, guard, marked.contains(guard), path))
                .findFirst());
  }

  private boolean skipsRetry(Guard guard) {
    Check check = guard.check();
    boolean firstAttempt =
        check.constant().isPresent()
            || guard.found().map(found -> found == (check.kind() == Check.Kind.CLAIM)).orElse(true);
    // A key that is deleted again is a lock, or is released after a failure.
    return firstAttempt
        && branchesThatSend.stream().noneMatch(guard::isOppositeOf)
        && ledger.writesAfter(check).stream()
            .noneMatch(entry -> entry.write().kind() == Write.Kind.DELETE);
  }

  private Stream<GuardedSend> guarded(
      Position send, Guard guard, boolean marked, List<CallStep> path) {
    Check check = guard.check();
    return ledger.writesAfter(check).stream()
        .filter(mark -> GuardLedger.marks(mark, check))
        .filter(mark -> marked || mark.position().guards().contains(guard))
        .filter(mark -> !committedOutsideKafka.contains(mark.position().site()))
        .flatMap(
            mark ->
                order(mark, send, marked).stream()
                    .map(
                        order ->
                            new GuardedSend(
                                send.site(),
                                check.site(),
                                check.call(),
                                mark.position().site(),
                                order,
                                path)));
  }

  private static Optional<GuardedSend.Order> order(
      GuardLedger.Entry mark, Position send, boolean marked) {
    if (mark.write().store().isRelational()
        && send.unit().isPresent()
        && send.unit().equals(mark.position().unit())) {
      return Optional.of(GuardedSend.Order.WITH_ENCLOSING_DATABASE_COMMIT);
    } else if (marked && mark.write().kind() != Write.Kind.COLUMN) {
      // A column is only durable once its entity is saved, which may be after the send.
      return Optional.of(GuardedSend.Order.BEFORE_SEND);
    }
    return !send.kafkaTransactions().isEmpty()
            && mark.position().kafkaTransactions().containsAll(send.kafkaTransactions())
        ? Optional.of(GuardedSend.Order.BEFORE_KAFKA_COMMIT)
        : Optional.empty();
  }
}
