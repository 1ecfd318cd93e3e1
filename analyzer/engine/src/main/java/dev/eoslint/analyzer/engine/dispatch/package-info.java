/**
 * Resolves a call to the methods of the analyzed project that it can run, by overload resolution
 * and virtual dispatch.
 */
@NullMarked
package dev.eoslint.analyzer.engine.dispatch;

import org.jspecify.annotations.NullMarked;
