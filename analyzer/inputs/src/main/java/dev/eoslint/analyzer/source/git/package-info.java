/** Runs the installed Git. */
@NullMarked
package dev.eoslint.analyzer.source.git;

import org.jspecify.annotations.NullMarked;
