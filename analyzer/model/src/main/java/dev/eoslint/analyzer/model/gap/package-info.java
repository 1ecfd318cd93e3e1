/** How the gaps of a verdict are told. Internal: not part of the Java API. */
@NullMarked
package dev.eoslint.analyzer.model.gap;

import org.jspecify.annotations.NullMarked;
