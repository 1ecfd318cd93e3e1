/**
 * Abstract interpretation with typestate tracking. It knows no framework: dialects plug in through
 * {@code engine.spi}.
 */
@NullMarked
package dev.eoslint.analyzer.engine;

import org.jspecify.annotations.NullMarked;
