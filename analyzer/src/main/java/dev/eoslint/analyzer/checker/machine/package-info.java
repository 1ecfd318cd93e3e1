/** Runs one life of a pipeline's process on a few records, with the faults of a scenario. */
@NullMarked
package dev.eoslint.analyzer.checker.machine;

import org.jspecify.annotations.NullMarked;
