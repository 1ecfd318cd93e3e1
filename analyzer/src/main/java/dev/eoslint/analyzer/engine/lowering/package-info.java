/** Turns the syntax tree and the recording of an execution into the checker's program. */
@NullMarked
package dev.eoslint.analyzer.engine.lowering;

import org.jspecify.annotations.NullMarked;
