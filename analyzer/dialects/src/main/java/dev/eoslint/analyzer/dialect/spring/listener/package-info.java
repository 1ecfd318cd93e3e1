/** Listener methods, and the containers and consumers that drive them. */
@NullMarked
package dev.eoslint.analyzer.dialect.spring.listener;

import org.jspecify.annotations.NullMarked;
