package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which sends of an application belong to Kafka transactions. */
public final class TransactionalWrites {

  private final KafkaApplication application;
  private final Set<Site> plain;
  private final Set<Site> evident;

  public TransactionalWrites(KafkaApplication application) {
    this.application = application;
    this.evident =
        application.evidentTransactions().stream()
            .flatMap(each -> each.sends().stream())
            .collect(Collectors.toSet());
    this.plain =
        application.plainSends().stream().map(Action.Send::site).collect(Collectors.toSet());
  }

  /** Returns them all, those whose transaction is seen first. */
  public List<Action.Send> all() {
    List<Action.Send> followed = followed();
    Set<Site> unfollowed = new TreeSet<>(evident);
    unfollowed.removeAll(plain);
    followed.forEach(send -> unfollowed.remove(send.site()));
    return Stream.concat(
            followed.stream(),
            unfollowed.stream()
                .map(site -> new Action.Send(site, Value.unknown(), false, List.of())))
        .toList();
  }

  private List<Action.Send> followed() {
    return Stream.concat(
            application.transactions().stream().flatMap(scope -> scope.sends().stream()),
            application.flows().stream()
                .flatMap(flow -> flow.outputs().stream())
                .filter(this::includes)
                .map(output -> new Action.Send(output.site(), output.topic(), false, List.of())))
        .toList();
  }

  /**
   * A transactional producer cannot send otherwise, so it does not matter who begins the
   * transaction. Spring does so inside a database transaction.
   */
  public boolean includes(Flow.Output output) {
    return output
            .confirmation()
            .filter(it -> it.fact() == Claim.Confirmation.IN_TRANSACTION)
            .isPresent()
        || (!plain.contains(output.site())
            && (evident.contains(output.site())
                || output.producer().filter(TransactionalWrites::isTransactional).isPresent()));
  }

  private static boolean isTransactional(Producer producer) {
    return producer.identities().stream()
        .anyMatch(id -> Environments.holdsInProduction(producer, id));
  }
}
