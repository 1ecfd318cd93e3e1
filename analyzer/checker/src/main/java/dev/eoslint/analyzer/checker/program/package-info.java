/**
 * The intermediate representation that the model checker executes. A {@link Program} is the code of
 * one pipeline as a tree of {@link Op} nodes, in which calls are resolved and those that matter for
 * delivery are marked as {@link Step}s.
 */
@NullMarked
package dev.eoslint.analyzer.checker.program;

import org.jspecify.annotations.NullMarked;
