/**
 * Finds where a listener can call an inbox class without changing what its code does, and checks
 * the calls that it has.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.inbox;

import org.jspecify.annotations.NullMarked;
