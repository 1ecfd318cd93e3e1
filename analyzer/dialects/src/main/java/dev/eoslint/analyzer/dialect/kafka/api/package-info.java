/** Names of the types and exceptions of kafka-clients. */
@NullMarked
package dev.eoslint.analyzer.dialect.kafka.api;

import org.jspecify.annotations.NullMarked;
