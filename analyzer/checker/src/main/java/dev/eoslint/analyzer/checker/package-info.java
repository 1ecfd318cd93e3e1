/**
 * The model checker, a bounded model checker for one Kafka pipeline. It simulates the pipeline's
 * code on a few records, injects faults such as a failed send, crashes and restarts the process,
 * and reports each lost or repeated send or write with a counterexample. {@link ModelChecker} is
 * the entry point.
 *
 * <p>A <em>step</em> is a call that matters for delivery, such as a send, a write or a commit. A
 * <em>route</em> is one choice of outcomes for the conditions that cannot be computed. A
 * <em>harm</em> is a step that is lost or repeated for a record.
 */
@NullMarked
package dev.eoslint.analyzer.checker;

import org.jspecify.annotations.NullMarked;
