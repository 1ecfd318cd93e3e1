/** Exceptions and jumps on their way out of a statement. */
@NullMarked
package dev.eoslint.analyzer.engine.exception;

import org.jspecify.annotations.NullMarked;
