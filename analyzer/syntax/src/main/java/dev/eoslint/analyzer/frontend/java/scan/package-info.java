/**
 * A small scanner over Java text: comments for suppressions, and measures of nesting that tell
 * whether the parser can take a file.
 */
@NullMarked
package dev.eoslint.analyzer.frontend.java.scan;

import org.jspecify.annotations.NullMarked;
