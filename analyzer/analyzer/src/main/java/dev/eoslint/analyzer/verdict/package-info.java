/** Judges what each pipeline guarantees, from the evidence of the linked model alone. */
@NullMarked
package dev.eoslint.analyzer.verdict;

import org.jspecify.annotations.NullMarked;
