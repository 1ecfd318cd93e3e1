/** Reads Maven builds. */
@NullMarked
package dev.eoslint.analyzer.project.maven;

import org.jspecify.annotations.NullMarked;
