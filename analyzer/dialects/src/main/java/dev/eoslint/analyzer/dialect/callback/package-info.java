/** Libraries that wrap application code: retries, circuit breakers, timers. */
@NullMarked
package dev.eoslint.analyzer.dialect.callback;

import org.jspecify.annotations.NullMarked;
