/**
 * Combines the model checker's violations with the suspects, the places that look as if they lose a
 * record. It decides which of them to report and how serious each is, and records why the others
 * are not reported. {@link Decision} is the entry point.
 */
@NullMarked
package dev.eoslint.analyzer.pipeline.decision;

import org.jspecify.annotations.NullMarked;
