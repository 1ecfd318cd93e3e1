/** Where the keys and values of a write come from, and so whether a retry has the same ones. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.origin;

import org.jspecify.annotations.NullMarked;
