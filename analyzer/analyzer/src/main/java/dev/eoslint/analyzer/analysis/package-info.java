/** Runs the dialects on the modules of a project. */
@NullMarked
package dev.eoslint.analyzer.analysis;

import org.jspecify.annotations.NullMarked;
