/** Reads suppressions from comments and annotations. */
@NullMarked
package dev.eoslint.analyzer.lint.suppression;

import org.jspecify.annotations.NullMarked;
