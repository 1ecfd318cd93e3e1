/** The front end for Java. Only {@code parse} knows the parser library. */
@NullMarked
package dev.eoslint.analyzer.frontend.java;

import org.jspecify.annotations.NullMarked;
