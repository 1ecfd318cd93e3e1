/** Applies automatic fixes and checks their outcome, for the command and the Maven goal alike. */
@NullMarked
package dev.eoslint.analyzer.fixer;

import org.jspecify.annotations.NullMarked;
