/** Kafka Connect: the workers and connectors that configuration files describe. */
@NullMarked
package dev.eoslint.analyzer.dialect.connect;

import org.jspecify.annotations.NullMarked;
