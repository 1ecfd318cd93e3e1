/** Models of collections, offsets, futures, threads and reactive chains for the checker. */
@NullMarked
package dev.eoslint.analyzer.checker.library;

import org.jspecify.annotations.NullMarked;
