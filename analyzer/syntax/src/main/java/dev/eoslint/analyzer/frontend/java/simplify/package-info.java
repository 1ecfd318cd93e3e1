/**
 * Undoes indirections that change nothing, so that the analysis sees one tree for code that differs
 * only in them. Each node that remains keeps its place in the source.
 */
@NullMarked
package dev.eoslint.analyzer.frontend.java.simplify;

import org.jspecify.annotations.NullMarked;
