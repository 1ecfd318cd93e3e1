/**
 * Analyses of the syntax tree that answer a question about code without interpreting it, such as
 * "is this field assigned later?" or "where does this argument come from?". The interpreter and the
 * library models both use them.
 */
@NullMarked
package dev.eoslint.analyzer.engine.query;

import org.jspecify.annotations.NullMarked;
