/** Compares what eoslint says about generated programs with what their runs show. */
@NullMarked
package dev.eoslint.oracle;

import org.jspecify.annotations.NullMarked;
