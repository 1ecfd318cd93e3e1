/**
 * Classifies single calls by what they do for the delivery of a record, such as sending, committing
 * or keeping data in memory, and records that as events in the interpreter's trace. For a call
 * without source code, {@link CallDefaults} says what is assumed.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.call;

import org.jspecify.annotations.NullMarked;
