/** Lints each service in different company, and lists the results that get weaker. */
@NullMarked
package dev.eoslint.benchmarks.company;

import org.jspecify.annotations.NullMarked;
