/** Plants the four main mistakes in public repositories, and counts those that fail the gate. */
@NullMarked
package dev.eoslint.benchmarks.plant;

import org.jspecify.annotations.NullMarked;
