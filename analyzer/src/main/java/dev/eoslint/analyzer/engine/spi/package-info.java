/** What a library or framework model implements, and what the engine offers it. */
@NullMarked
package dev.eoslint.analyzer.engine.spi;

import org.jspecify.annotations.NullMarked;
