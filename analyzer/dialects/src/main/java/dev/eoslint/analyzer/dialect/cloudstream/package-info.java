/** Spring Cloud Stream with its Kafka and Kafka Streams binders. */
@NullMarked
package dev.eoslint.analyzer.dialect.cloudstream;

import org.jspecify.annotations.NullMarked;
