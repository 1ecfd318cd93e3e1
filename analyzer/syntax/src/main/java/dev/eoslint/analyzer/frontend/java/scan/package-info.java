/** The tokens of Java text, and what they show without a parser: comments, imports and types. */
@NullMarked
package dev.eoslint.analyzer.frontend.java.scan;

import org.jspecify.annotations.NullMarked;
