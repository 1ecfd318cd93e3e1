/**
 * The simulator of the model checker. It executes a pipeline's program once, from the start of the
 * process to its end, on a few records and with the faults of a {@link Scenario}, against models of
 * the consumer, producer, listener container and databases. {@link Machine} is the entry point, and
 * a {@link Run} the result. A set of records is an {@code int} with one bit for each input record.
 */
@NullMarked
package dev.eoslint.analyzer.checker.machine;

import org.jspecify.annotations.NullMarked;
