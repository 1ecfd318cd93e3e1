/**
 * Lists the <em>suspects</em> of a pipeline: the places where a record can be lost, such as a
 * {@code catch} block or a buffer. The pass reads syntax and method summaries and has no step
 * budget, so it also covers the code that the interpreter or the search gives up on.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.suspect;

import org.jspecify.annotations.NullMarked;
