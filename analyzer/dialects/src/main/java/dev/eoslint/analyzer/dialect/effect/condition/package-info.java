/** Evaluates the condition of a write on the state that the write leaves, for every store. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.condition;

import org.jspecify.annotations.NullMarked;
