/** Finds Kafka code in languages and frameworks that the analysis does not support. */
@NullMarked
package dev.eoslint.analyzer.coverage;

import org.jspecify.annotations.NullMarked;
