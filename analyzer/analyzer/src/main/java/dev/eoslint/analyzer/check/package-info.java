/** Separates new findings from known ones, for the command and the Maven goals alike. */
@NullMarked
package dev.eoslint.analyzer.check;

import org.jspecify.annotations.NullMarked;
