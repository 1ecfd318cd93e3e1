package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A listener that code gives to a container.
 *
 * @param container where the container is created
 * @param code the function or the class that gets the records
 * @param transactional whether the container holds a Kafka transaction open around it
 * @param producer the producer of that transaction
 */
public record ListenerInCode(
    Site container,
    Site code,
    ClientFact consumer,
    boolean transactional,
    Optional<ClientFact> producer) {}
