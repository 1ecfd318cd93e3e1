/** Evidence that an effect is safe to repeat. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.idempotency;

import org.jspecify.annotations.NullMarked;
