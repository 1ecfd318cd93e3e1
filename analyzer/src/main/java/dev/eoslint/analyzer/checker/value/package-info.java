/** The values of a running program: exact where delivery depends on them, symbolic elsewhere. */
@NullMarked
package dev.eoslint.analyzer.checker.value;

import org.jspecify.annotations.NullMarked;
