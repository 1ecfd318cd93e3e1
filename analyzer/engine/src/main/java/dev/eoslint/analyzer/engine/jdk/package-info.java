/**
 * Models of JDK classes, and of a few common helper libraries, for the interpreter: what their
 * methods do to abstract strings, numbers, maps, collections, threads and the environment. {@link
 * JdkSemantics} lists the models.
 */
@NullMarked
package dev.eoslint.analyzer.engine.jdk;

import org.jspecify.annotations.NullMarked;
