/** Reads Compose files. */
@NullMarked
package dev.eoslint.analyzer.infra.compose;

import org.jspecify.annotations.NullMarked;
