/**
 * Collects what the verdict on a pipeline's delivery guarantee rests on: its sends, side effects
 * and offset commits, the assumptions made, and the gaps, which are what the analysis could not
 * follow or decide.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.evidence;

import org.jspecify.annotations.NullMarked;
