/**
 * Executes code over abstract states. Paths fork at conditions and join after them, loops are
 * unrolled twice, and calls are inlined to a bounded depth. Past a bound the result is opaque.
 */
@NullMarked
package dev.eoslint.analyzer.engine.interpreter;

import org.jspecify.annotations.NullMarked;
