package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;

/**
 * One call that needs a consumer group as it was seen in one execution.
 *
 * @param consumer the consumer that it is made on
 */
public record GroupCallFact(Site site, String method, ClientFact consumer) {}
