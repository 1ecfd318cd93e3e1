/**
 * The abstract domain of the interpreter: abstract values, the stack frames and local variables
 * that hold them, and maps that are cheap to copy when a state is forked.
 */
@NullMarked
package dev.eoslint.analyzer.engine.domain;

import org.jspecify.annotations.NullMarked;
