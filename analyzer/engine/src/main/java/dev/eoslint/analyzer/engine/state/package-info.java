/**
 * The abstract state of the interpreter ({@link State}): local variables, heap objects and their
 * typestates, with the operations to fork, join, widen and compare states.
 */
@NullMarked
package dev.eoslint.analyzer.engine.state;

import org.jspecify.annotations.NullMarked;
