/** Typesafe Config, through which code reads the settings of its clients. */
@NullMarked
package dev.eoslint.analyzer.dialect.typesafe;

import org.jspecify.annotations.NullMarked;
