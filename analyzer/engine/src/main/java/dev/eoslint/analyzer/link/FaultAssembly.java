package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.facts.AbandonedFact;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.model.AbandonedTransaction;
import dev.eoslint.analyzer.model.AbandonedTransaction.Means;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the producers that are given up with an open transaction. */
record FaultAssembly(FactCollector facts, Attribution modules) {

  List<AbandonedTransaction> abandoned() {
    return Stream.concat(facts.seen(AbandonedFact.class).stream(), unclosed())
        .flatMap(fact -> abandoned(fact).stream())
        .toList();
  }

  /** What is given up at one place needs not be said of its creation as well. */
  private Stream<AbandonedFact> unclosed() {
    Set<Site> givenUp =
        facts.seen(AbandonedFact.class).stream()
            .flatMap(fact -> fact.producer().stream())
            .map(ClientFact::creation)
            .collect(Collectors.toSet());
    return facts.protocol().closings().unclosed().stream()
        .filter(producer -> !givenUp.contains(producer.site()))
        .filter(producer -> !isPerhapsClosed(producer.site()));
  }

  private Optional<AbandonedTransaction> abandoned(AbandonedFact fact) {
    return fact.begin()
        .or(() -> fact.producer().flatMap(this::begin))
        .filter(begin -> !isClosedByHook(fact))
        .map(begin ->
            new AbandonedTransaction(fact.site(), fact.means(), begin, fact.path(), fact.proof()));
  }

  /** Any producer of its module can be the one that comes from outside where it is closed. */
  private boolean isPerhapsClosed(Site creation) {
    ApplicationModule module = modules.owning(creation.file());
    return facts.protocol().closings().unknownClosed().stream()
        .anyMatch(close -> modules.owning(close.file()).equals(module));
  }

  /** A producer from outside, or one that other threads close, may be closed by a hook. */
  private boolean isClosedByHook(AbandonedFact fact) {
    return fact.means() == Means.PROCESS_EXITS
        && fact.producer()
            .filter(producer -> !facts.protocol().closings().isClosedAside(producer))
            .isEmpty();
  }

  private Optional<Site> begin(ClientFact producer) {
    return facts.seen(ProducerCallFact.class).stream()
        .filter(call -> call.kind() == ProducerCall.Kind.BEGIN)
        .filter(call ->
            call.producer().map(ClientFact::creation).equals(Optional.of(producer.creation())))
        .map(ProducerCallFact::site)
        .min(Comparator.naturalOrder());
  }
}
