package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the producers that Micronaut creates.
 *
 * <p>Source: {@code KafkaClientIntroductionAdvice.getProducer} and {@code KafkaProducerFactory}.
 */
final class Producers {

  static final String TRANSACTIONAL_ID = "transactional.id";

  private static final Map<String, String> ACKS = Map.of("NONE", "0", "ONE", "1", "ALL", "all");

  private final ClientSettings settings;
  private final FactCollector facts;
  private final Map<Site, Described> byAnnotation = new HashMap<>();

  /**
   * A producer.
   *
   * @param transactional whether Micronaut initializes transactions on it, which only an id in the
   *     annotation makes it do
   */
  record Described(ClientFact fact, boolean transactional) {}

  Producers(ClientSettings settings, FactCollector facts) {
    this.settings = settings;
    this.facts = facts;
  }

  /** Returns the producer that a {@code @KafkaClient} describes. */
  Described ofClient(Members client, TypeSymbol bean, Execution at) {
    return byAnnotation.computeIfAbsent(
        client.site(),
        site -> {
          Optional<Members.Text> id = client.text(at, "transactionalId");
          ClientRequest request =
              ClientRequest.of(ClientRole.PRODUCER, client.text(at, "id", "value"))
                  .withDefault(TRANSACTIONAL_ID, "transactionalId", id)
                  .withOverride("acks", "acks", acks(client, at))
                  .withPropertiesOf(client, at);
          return new Described(add(request, site, bean), id.isPresent());
        });
  }

  private static Optional<Members.Text> acks(Members client, Execution at) {
    Optional<String> constant = client.constant("acks");
    return client
        .text(at, "acks")
        .filter(written -> !constant.equals(Optional.of("DEFAULT")))
        .map(written ->
            constant
                .map(ACKS::get)
                .map(value -> Members.Text.known(value, written.site()))
                .orElse(written));
  }

  /** Adds a producer, which {@code bean} uses. */
  ClientFact add(ClientRequest request, Site creation, TypeSymbol bean) {
    ClientFact producer = add(request, creation);
    if (isConditional(bean)) {
      producer.setCopies(new Copies.Unclear());
    }
    return producer;
  }

  ClientFact add(ClientRequest request, Site creation) {
    ClientFact producer =
        new ClientFact(
            creation, Framework.MICRONAUT_KAFKA, settings.of(request, List.of(), creation));
    producer.settings(TRANSACTIONAL_ID).forEach(producer::addIdentity);
    facts.addProducer(producer);
    return producer;
  }

  /** Returns whether {@code bean} may exclude other beans. */
  static boolean isConditional(TypeSymbol bean) {
    return !Annotated.all(bean.declaration().annotations(), MicronautTypes.REQUIRES, bean)
        .isEmpty();
  }
}
