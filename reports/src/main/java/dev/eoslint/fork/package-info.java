/**
 * What the command and the plugins share to start the JVM of the analysis. The Gradle plugin
 * compiles these sources too, so they use only the JDK.
 */
@NullMarked
package dev.eoslint.fork;

import org.jspecify.annotations.NullMarked;
