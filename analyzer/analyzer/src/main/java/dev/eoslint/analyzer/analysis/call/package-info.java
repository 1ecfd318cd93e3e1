/**
 * Works out what each call of a pipeline does, for the comments and baseline entries that accept
 * it. Users store the results, so they come from syntax and settings, which a better interpreter
 * does not change.
 */
@NullMarked
package dev.eoslint.analyzer.analysis.call;

import org.jspecify.annotations.NullMarked;
