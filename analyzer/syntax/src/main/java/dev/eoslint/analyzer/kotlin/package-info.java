/**
 * Reads the Kotlin of a project from its compiled classes, and finds results in its source files.
 */
@NullMarked
package dev.eoslint.analyzer.kotlin;

import org.jspecify.annotations.NullMarked;
