/** Composes pipelines. It does not know which are harmful: only their runs decide that. */
@NullMarked
package dev.eoslint.oracle.generator;

import org.jspecify.annotations.NullMarked;
