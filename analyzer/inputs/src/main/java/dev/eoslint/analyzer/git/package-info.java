/** Reads earlier revisions with the {@code git} command, without changing the repository. */
@NullMarked
package dev.eoslint.analyzer.git;

import org.jspecify.annotations.NullMarked;
