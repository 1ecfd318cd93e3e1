/** Tells which values and code of a library come from its callers. */
@NullMarked
package dev.eoslint.analyzer.analysis.supply;

import org.jspecify.annotations.NullMarked;
