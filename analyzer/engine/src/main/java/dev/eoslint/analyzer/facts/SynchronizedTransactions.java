package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The Kafka transactions that a send opens inside a transaction of another manager, as in a
 * database {@code @Transactional}. Such a transaction commits after the database, so all that the
 * method does is repeated if it fails. Whether there is one is only known at the send, which may
 * come last.
 *
 * <p>Source: {@code ProducerFactoryUtils.getTransactionalResourceHolder} of Spring for Apache
 * Kafka.
 */
public final class SynchronizedTransactions {
  private final Map<Place, ScopeFact> opened = new HashMap<>();
  private final Set<ScopeFact> all = new LinkedHashSet<>();
  private final FactCollector facts;

  private record Place(int execution, TransactionBoundary boundary) {}

  SynchronizedTransactions(FactCollector facts) {
    this.facts = facts;
  }

  /** Returns the transaction that a send of {@code producer} opens or joins in {@code frame}. */
  public Optional<ScopeFact> open(Frame frame, ClientFact producer) {
    return placesAround(frame).stream()
        .reduce((outer, inner) -> inner)
        .map(place -> opened.computeIfAbsent(place, first -> begin(first.boundary(), producer)));
  }

  /** Returns a lookup of the transaction around {@code frame}, for when all code has run. */
  public Supplier<Optional<ScopeFact>> around(Frame frame) {
    List<Place> places = placesAround(frame);
    return () ->
        places.stream()
            .filter(opened::containsKey)
            .reduce((outer, inner) -> inner)
            .map(opened::get);
  }

  /** Returns whether a send has opened {@code transaction}, and no code has asked for it. */
  public boolean includes(ScopeFact transaction) {
    return all.contains(transaction);
  }

  private ScopeFact begin(TransactionBoundary boundary, ClientFact producer) {
    ScopeFact scope =
        new ScopeFact(
            boundary.site(),
            TransactionScope.Kind.TRANSACTIONAL_METHOD,
            boundary.path(),
            Optional.of(producer));
    all.add(scope);
    facts.addScope(scope);
    return scope;
  }

  /**
   * Returns the sites of those boundaries in which a send has opened a transaction in any
   * execution.
   */
  public List<Site> beginsAmong(List<TransactionBoundary> boundaries) {
    return boundaries.stream()
        .filter(
            boundary -> opened.keySet().stream().map(Place::boundary).anyMatch(boundary::equals))
        .map(TransactionBoundary::site)
        .toList();
  }

  private List<Place> placesAround(Frame frame) {
    return boundariesAround(frame).stream()
        .map(boundary -> new Place(facts.execution(), boundary))
        .toList();
  }

  /** Returns the transactions of other managers in which a send of this code would open one. */
  public static List<TransactionBoundary> boundariesAround(Frame frame) {
    Transactions around = Transactions.around(frame);
    if (!around.kafka().isEmpty()
        || around.boundary().filter(SynchronizedTransactions::isOpen).isEmpty()) {
      return List.of();
    }
    return frame
        .scopes(TransactionBoundary.class)
        .filter(SynchronizedTransactions::isOpen)
        .toList();
  }

  private static boolean isOpen(TransactionBoundary boundary) {
    return boundary.kind() == TransactionBoundary.Kind.DATABASE
        || boundary.kind() == TransactionBoundary.Kind.UNKNOWN;
  }
}
