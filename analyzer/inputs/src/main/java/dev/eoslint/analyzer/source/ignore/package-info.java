/** Path patterns: excludes and {@code .gitignore}. */
@NullMarked
package dev.eoslint.analyzer.source.ignore;

import org.jspecify.annotations.NullMarked;
