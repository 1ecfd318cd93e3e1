/** Recognizes findings after the code was edited, and stores the accepted ones. */
@NullMarked
package dev.eoslint.analyzer.baseline;

import org.jspecify.annotations.NullMarked;
