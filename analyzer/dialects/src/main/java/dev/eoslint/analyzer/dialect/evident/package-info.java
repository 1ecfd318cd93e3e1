/** What is plain from the syntax, and stands where the interpreter has lost track of a value. */
@NullMarked
package dev.eoslint.analyzer.dialect.evident;

import org.jspecify.annotations.NullMarked;
