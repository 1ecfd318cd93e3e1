package dev.eoslint.analyzer.checker.program;

import java.util.Optional;

/**
 * A pipeline.
 *
 * @param container absent for a poll loop, which drives itself
 * @param autoCommit whether the consumer of a poll loop commits by itself
 * @param largestPoll its {@code max.poll.records}
 */
public record Program(
    Code code, Optional<Container> container, boolean autoCommit, int largestPoll) {}
