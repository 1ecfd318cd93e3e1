/** Finds delivery hazards in the traces that the dialects of all frameworks record. */
@NullMarked
package dev.eoslint.analyzer.dialect.delivery;

import org.jspecify.annotations.NullMarked;
