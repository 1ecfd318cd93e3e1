/**
 * Producer and consumer factories: their settings, transaction id prefixes and auto-configuration.
 */
@NullMarked
package dev.eoslint.analyzer.dialect.spring.factory;

import org.jspecify.annotations.NullMarked;
