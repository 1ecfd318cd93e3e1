package dev.eoslint.analyzer.checker.program;

import java.util.Optional;

/**
 * A pipeline.
 *
 * @param container absent for a poll loop, which drives itself
 * @param autoCommit whether the consumer of a poll loop commits by itself
 * @param pollsOneRecord whether {@code max.poll.records} is 1
 */
public record Program(
    Code code, Optional<Container> container, boolean autoCommit, boolean pollsOneRecord) {}
