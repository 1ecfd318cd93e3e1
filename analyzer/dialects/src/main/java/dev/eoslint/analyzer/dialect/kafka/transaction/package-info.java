/** How transactions begin and end. */
@NullMarked
package dev.eoslint.analyzer.dialect.kafka.transaction;

import org.jspecify.annotations.NullMarked;
