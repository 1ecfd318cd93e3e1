/** HOCON files, read with Typesafe Config. */
@NullMarked
package dev.eoslint.analyzer.config.hocon;

import org.jspecify.annotations.NullMarked;
