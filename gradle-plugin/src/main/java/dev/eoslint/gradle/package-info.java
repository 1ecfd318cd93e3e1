/**
 * The Gradle plugin {@code dev.eoslint}. It only describes the build; {@code
 * dev.eoslint.cli.GradleMain} does the work in a JVM of its own, so that no library of eoslint is
 * on the class path of the build.
 */
@NullMarked
package dev.eoslint.gradle;

import org.jspecify.annotations.NullMarked;
