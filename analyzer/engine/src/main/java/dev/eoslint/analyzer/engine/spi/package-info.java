/**
 * The plug-in interface of the interpreter. A model of a library implements {@link
 * LibrarySemantics}, a model of a framework implements {@link FrameworkModel}, and both call back
 * through {@link Engine}.
 */
@NullMarked
package dev.eoslint.analyzer.engine.spi;

import org.jspecify.annotations.NullMarked;
