/** What the types and methods of libraries do. */
@NullMarked
package dev.eoslint.analyzer.knowledge.library;

import org.jspecify.annotations.NullMarked;
