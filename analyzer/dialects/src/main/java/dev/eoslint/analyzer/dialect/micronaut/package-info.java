/** Micronaut Kafka: listeners, declarative clients and their configuration. */
@NullMarked
package dev.eoslint.analyzer.dialect.micronaut;

import org.jspecify.annotations.NullMarked;
