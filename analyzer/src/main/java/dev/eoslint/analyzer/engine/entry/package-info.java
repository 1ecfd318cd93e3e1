/** Chooses the methods that execution starts from. */
@NullMarked
package dev.eoslint.analyzer.engine.entry;

import org.jspecify.annotations.NullMarked;
