/** Duplicate checks: which store is consulted, what its answer decides, and who writes it. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.guard;

import org.jspecify.annotations.NullMarked;
