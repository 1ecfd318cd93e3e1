/** Searches the bytes of files for words without decoding them. */
@NullMarked
package dev.eoslint.analyzer.source.index;

import org.jspecify.annotations.NullMarked;
