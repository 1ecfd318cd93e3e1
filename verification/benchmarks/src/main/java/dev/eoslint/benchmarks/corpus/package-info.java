/** Measures what eoslint finds in a model-labelled corpus. */
@NullMarked
package dev.eoslint.benchmarks.corpus;

import org.jspecify.annotations.NullMarked;
