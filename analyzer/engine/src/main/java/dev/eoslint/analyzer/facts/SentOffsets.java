package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * Offsets that are sent to a transaction, whether or not its begin and their poll were seen.
 *
 * @param owners the consumers that the offsets or the group metadata come from
 * @param group the id of their group, if the call names it
 */
public record SentOffsets(
    Action.OffsetCommit commit,
    Optional<ClientFact> producer,
    List<ClientFact> owners,
    Value group) {}
