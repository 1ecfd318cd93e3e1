/**
 * Typestates, such as "in a transaction" for a producer, and the predicates on program variables
 * under which an object can be in each.
 */
@NullMarked
package dev.eoslint.analyzer.engine.typestate;

import org.jspecify.annotations.NullMarked;
