/** Apache Flink: jobs of the DataStream and Table APIs that read or write Kafka. */
@NullMarked
package dev.eoslint.analyzer.dialect.flink;

import org.jspecify.annotations.NullMarked;
