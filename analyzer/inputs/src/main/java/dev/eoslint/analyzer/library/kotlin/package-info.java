/** Rewrites compiled Kotlin, so that the decompiler makes ordinary Java of it. */
@NullMarked
package dev.eoslint.analyzer.library.kotlin;

import org.jspecify.annotations.NullMarked;
