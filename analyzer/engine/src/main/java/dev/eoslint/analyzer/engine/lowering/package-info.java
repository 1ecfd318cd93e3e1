/**
 * Translates (lowers) the Java code of one Kafka pipeline into the intermediate representation that
 * the model checker executes: trees of {@code Op} nodes, grouped in routines. Call targets and
 * constant conditions come from the recording that the interpreter has made. Start at {@link
 * Lowering}.
 */
@NullMarked
package dev.eoslint.analyzer.engine.lowering;

import org.jspecify.annotations.NullMarked;
