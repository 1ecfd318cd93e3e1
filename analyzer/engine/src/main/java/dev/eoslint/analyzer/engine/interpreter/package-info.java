/**
 * The core of the abstract interpreter, which executes statements and expressions on abstract
 * states; start at {@link Interpreter}. Paths fork at conditions and join after them, a loop
 * normally runs twice and is then widened, and calls are inlined to a bounded depth. Past a bound,
 * the result is an opaque (unknown) value.
 */
@NullMarked
package dev.eoslint.analyzer.engine.interpreter;

import org.jspecify.annotations.NullMarked;
