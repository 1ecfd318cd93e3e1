/** Mutiny's {@code Uni} and {@code Multi}: chains are remembered, and run on subscription. */
@NullMarked
package dev.eoslint.analyzer.dialect.mutiny;

import org.jspecify.annotations.NullMarked;
