/** Typestates, and the predicates under which an object can be in each. */
@NullMarked
package dev.eoslint.analyzer.engine.typestate;

import org.jspecify.annotations.NullMarked;
