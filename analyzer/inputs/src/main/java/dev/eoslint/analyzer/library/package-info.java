/**
 * Reads the jars of a class path as sources, from their sources jars or their class files. No code
 * of them is run.
 */
@NullMarked
package dev.eoslint.analyzer.library;

import org.jspecify.annotations.NullMarked;
