/** The life cycle of producers and the results of their sends. */
@NullMarked
package dev.eoslint.analyzer.dialect.kafka.producer;

import org.jspecify.annotations.NullMarked;
