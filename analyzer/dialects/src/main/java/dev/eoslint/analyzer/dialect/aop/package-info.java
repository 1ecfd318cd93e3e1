/** Code that a proxy runs around a call: aspects, interceptors, retries and fallbacks. */
@NullMarked
package dev.eoslint.analyzer.dialect.aop;

import org.jspecify.annotations.NullMarked;
