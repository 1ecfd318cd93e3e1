/** Searches the runs of a pipeline, with faults and crashes, for a lost or repeated record. */
@NullMarked
package dev.eoslint.analyzer.checker;

import org.jspecify.annotations.NullMarked;
