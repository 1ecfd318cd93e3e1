/** Which Kafka version a dependency brings, whatever the build tool. */
@NullMarked
package dev.eoslint.analyzer.project.version;

import org.jspecify.annotations.NullMarked;
