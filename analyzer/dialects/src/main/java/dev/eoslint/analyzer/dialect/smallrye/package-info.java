/** Quarkus Messaging and SmallRye Reactive Messaging with the Kafka connector. */
@NullMarked
package dev.eoslint.analyzer.dialect.smallrye;

import org.jspecify.annotations.NullMarked;
