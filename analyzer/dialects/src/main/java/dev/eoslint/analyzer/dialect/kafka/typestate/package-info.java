/** The typestates of producers, consumers, sends and offsets. */
@NullMarked
package dev.eoslint.analyzer.dialect.kafka.typestate;

import org.jspecify.annotations.NullMarked;
