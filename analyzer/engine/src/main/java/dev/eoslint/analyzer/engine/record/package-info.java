/**
 * Records what the interpreter saw while it executed an entry point: the targets of each call, the
 * outcomes of each condition, and constant values. The model checker's program is built from this
 * recording, and it shows which code never ran. The name does not refer to Kafka records.
 */
@NullMarked
package dev.eoslint.analyzer.engine.record;

import org.jspecify.annotations.NullMarked;
