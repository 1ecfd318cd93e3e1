/** Finds and reads the maps of other repositories. */
@NullMarked
package dev.eoslint.analyzer.lint.peer;

import org.jspecify.annotations.NullMarked;
