package dev.eoslint.analyzer.checker.program;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * The input of the model checker: the code of one pipeline, with the framework that drives it and
 * the consumer settings that bear on delivery.
 *
 * @param container absent for a poll loop, which drives itself
 * @param autoCommit whether the consumer of a poll loop commits by itself
 * @param largestPoll its {@code max.poll.records}
 * @param keepsRecord whether a step keeps a failed record when a handler makes it
 */
public record Program(
    Code code,
    Optional<Container> container,
    boolean autoCommit,
    int largestPoll,
    Predicate<Step> keepsRecord) {}
