/** Abstract values, and the stack frames and local variables that hold them. */
@NullMarked
package dev.eoslint.analyzer.engine.domain;

import org.jspecify.annotations.NullMarked;
