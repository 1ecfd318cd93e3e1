/**
 * The abstract interpreter: it executes the analyzed Java sources with abstract values, and tracks
 * the typestate of objects such as Kafka producers. It knows no framework. The models of libraries
 * and frameworks, called dialects, plug in through {@code engine.spi}.
 *
 * <p>Start reading at {@code interpreter.Interpreter} and {@code state.State}. Throughout these
 * packages, "the project" is the analyzed code, "unseen" code is code that the interpreter does not
 * run, and a "client" is a long-lived library object with a typestate, such as a producer or
 * consumer.
 */
@NullMarked
package dev.eoslint.analyzer.engine;

import org.jspecify.annotations.NullMarked;
