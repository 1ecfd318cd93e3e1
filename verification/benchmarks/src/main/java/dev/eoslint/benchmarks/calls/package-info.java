/** Checks that each write or request that a transactional listener can reach has an outcome. */
@NullMarked
package dev.eoslint.benchmarks.calls;

import org.jspecify.annotations.NullMarked;
