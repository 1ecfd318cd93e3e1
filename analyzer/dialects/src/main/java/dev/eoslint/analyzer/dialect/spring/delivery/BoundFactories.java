package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds templates whose producer factory has no transaction although another factory has one.
 *
 * <p>Source: {@code KafkaTemplate.inTransaction}, which looks the thread's transaction up by its
 * own factory.
 */
public record BoundFactories(
    SpringBeans beans, AutoConfiguration boot, ProducerFactories producers, FactCollector facts)
    implements CallObserver {

  @Override
  public void observe(Invocation call) {
    if (!SpringTypes.isTemplate(call.typeName())
        || !(call.method().equals("send") || call.method().equals("sendDefault"))) {
      return;
    }
    Transactions open = Transactions.around(call.frame());
    // Every template can synchronise with a database transaction.
    if (open.kafka().isEmpty()
        || open.boundary().isPresent()
        || beans.ofType(SpringTypes.declaredAs(SpringTypes.PRODUCER_FACTORY)).size() < 2) {
      return;
    }
    Execution at = Execution.of(call);
    call.receiver()
        .flatMap(template -> producers.of(template, at))
        .filter(own ->
            !own.identities().isEmpty()
                && !beans.mentions("setTransactionSynchronization", "setAllowNonTransactional"))
        .filter(own ->
            bound(open, at)
                .allMatch(other -> other.filter(known -> differ(known, own)).isPresent()))
        .ifPresent(own ->
            facts.addHazard(
                new DeliveryHazard.StraySend(
                    call.site(),
                    Value.unknown(),
                    DeliveryHazard.StraySend.Reason.OTHER_FACTORY,
                    open.kafka().get(0).begin(),
                    call.frame().path(),
                    SpringWording.OTHER_FACTORY)));
  }

  /** Each execution has its own fact of a factory, and one helper can create several factories. */
  private static boolean differ(ClientFact one, ClientFact other) {
    return !one.creation().equals(other.creation()) || !prefixes(one).equals(prefixes(other));
  }

  private static List<String> prefixes(ClientFact factory) {
    return factory.identities().stream().map(identity -> identity.value().display()).toList();
  }

  /** Returns the factory of each open transaction, if it is known. */
  private Stream<Optional<ClientFact>> bound(Transactions open, Execution at) {
    return Stream.concat(
        open.kafka().stream()
            .filter(scope -> scope.kind() != TransactionScope.Kind.TRANSACTIONAL_METHOD)
            .map(ScopeFact::producer),
        at.frame().entered().stream()
            .flatMap(method -> ProxyAnnotations.transactional(method).stream())
            .map(annotation -> factoryOf(annotation, at)));
  }

  private Optional<ClientFact> factoryOf(MergedAnnotation transactional, Execution at) {
    List<SpringBeans.Bean> managers =
        ProxyAnnotations.managerName(transactional)
            .map(name -> name.text().map(beans::named).orElseGet(List::of))
            .orElseGet(() -> beans.endingWith("TransactionManager"));
    return SpringBeans.unique(managers)
        .flatMap(manager -> producers.of(boot.beanFactory().create(manager, at), at));
  }
}
