/** Resolves a call to methods of the project: overloads and virtual dispatch. */
@NullMarked
package dev.eoslint.analyzer.engine.dispatch;

import org.jspecify.annotations.NullMarked;
