/**
 * Prepares the input of the model checker. It divides the events that the interpreter has recorded
 * among the pipelines, and describes each pipeline as a program: its code, the framework that
 * drives it, and what each call does for delivery.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.program;

import org.jspecify.annotations.NullMarked;
