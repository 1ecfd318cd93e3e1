package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.GroupReference;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/**
 * One {@code sendOffsetsToTransaction} as it was seen in one execution.
 *
 * @param producer the producer that sends them, if its creation was seen
 * @param polled the consumer whose records the transaction processes
 * @param fromGroup whether that consumer is seen to get its partitions from the group
 * @param foreign whether {@code group} is the metadata of another consumer
 * @param path the calls that led to it
 */
public record OffsetsFact(
    Site site,
    GroupReference group,
    Optional<ClientFact> producer,
    Optional<ClientFact> polled,
    boolean fromGroup,
    boolean foreign,
    List<CallStep> path) {}
