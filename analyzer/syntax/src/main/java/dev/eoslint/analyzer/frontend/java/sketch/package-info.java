/** Supplies what pasted code leaves out: imports, the enclosing class, and declarations. */
@NullMarked
package dev.eoslint.analyzer.frontend.java.sketch;

import org.jspecify.annotations.NullMarked;
