/** Reads what a Dockerfile sets for the program in its image. */
@NullMarked
package dev.eoslint.analyzer.infra.image;

import org.jspecify.annotations.NullMarked;
