/**
 * Models of library classes for the model checker: collections, streams, Kafka's records and
 * offsets, futures, threads and reactive chains. When simulated code calls such a class, its model
 * computes the result in place of the real library. {@link LibraryModels} is the entry point.
 */
@NullMarked
package dev.eoslint.analyzer.checker.library;

import org.jspecify.annotations.NullMarked;
