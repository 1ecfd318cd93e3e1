/** Compares what two builds of eoslint say about the same trees. */
@NullMarked
package dev.eoslint.benchmarks.compare;

import org.jspecify.annotations.NullMarked;
