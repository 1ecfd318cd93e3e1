package dev.eoslint.analyzer.model;

import java.util.Optional;

/**
 * A loop in which a consumer of kafka-clients polls, and what it does with the records and their
 * offsets.
 *
 * @param consumer who polls
 * @param poll the call of {@code poll}
 * @param transactional whether a Kafka transaction processes records of the consumer
 * @param keepsPositions whether the code sets positions of the consumer, as it does when it keeps
 *     offsets elsewhere
 * @param modeWithoutCommit the condition under which the loop processes records and commits nothing
 *     itself, although it commits otherwise
 */
public record ConsumerLoop(
    Consumer consumer,
    Site poll,
    boolean transactional,
    boolean keepsPositions,
    Optional<Site> modeWithoutCommit) {}
