/**
 * Models abrupt completion for the interpreter (exceptions, {@code return}, {@code break}, {@code
 * continue} and {@code yield}), and classifies exception types.
 */
@NullMarked
package dev.eoslint.analyzer.engine.exception;

import org.jspecify.annotations.NullMarked;
