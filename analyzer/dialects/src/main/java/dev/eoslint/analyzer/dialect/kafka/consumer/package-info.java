/** Subscriptions, poll loops and rebalance listeners. */
@NullMarked
package dev.eoslint.analyzer.dialect.kafka.consumer;

import org.jspecify.annotations.NullMarked;
