/** An external call while it is being built, and how it is reported. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.call;

import org.jspecify.annotations.NullMarked;
