/** The code of one pipeline as the checker runs it: calls resolved, delivery steps marked. */
@NullMarked
package dev.eoslint.analyzer.checker.program;

import org.jspecify.annotations.NullMarked;
