/**
 * Runs the model checker on the programs of a pipeline, answers questions about the losses and
 * duplicates that it has found, and turns them into evidence for the verdict on the pipeline's
 * delivery guarantee.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.search;

import org.jspecify.annotations.NullMarked;
