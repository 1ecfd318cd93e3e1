/** The channels of an application: where code uses them, which are Kafka's, and their clients. */
@NullMarked
package dev.eoslint.analyzer.dialect.smallrye.channel;

import org.jspecify.annotations.NullMarked;
