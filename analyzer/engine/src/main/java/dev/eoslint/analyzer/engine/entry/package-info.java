/**
 * Chooses the entry points, the methods at which the interpreter starts, and the order in which
 * they run. It goes by names and declared types, before any code is interpreted.
 */
@NullMarked
package dev.eoslint.analyzer.engine.entry;

import org.jspecify.annotations.NullMarked;
