/** Reactor Kafka, also through Spring's reactive templates. */
@NullMarked
package dev.eoslint.analyzer.dialect.reactorkafka;

import org.jspecify.annotations.NullMarked;
