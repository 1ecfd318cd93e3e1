package dev.eoslint.analyzer.checker.program;

import dev.eoslint.analyzer.model.Site;
import org.jspecify.annotations.Nullable;

/**
 * What static analysis knows about the condition of an {@code if} or a loop. The model checker uses
 * it when it cannot compute the condition, to choose the outcome to try first and whether to
 * explore both.
 *
 * @param decided the one outcome that the interpreter found possible, if there was only one
 * @param usual the outcome to try first: the one that leads to the poll, else the one with more
 *     steps, else the one that does not jump or throw. For a loop it is to go on.
 * @param quiet whether no arm has a step, jumps, throws, calls an active routine or changes a
 *     collection or atomic variable, so that both can run one after the other
 * @param polls whether the poll is in one of its arms, or in the body of its loop
 */
public record Branch(
    Site site, @Nullable Boolean decided, boolean usual, boolean quiet, boolean polls) {}
