/** Reads Gradle builds without running them. */
@NullMarked
package dev.eoslint.analyzer.project.gradle;

import org.jspecify.annotations.NullMarked;
