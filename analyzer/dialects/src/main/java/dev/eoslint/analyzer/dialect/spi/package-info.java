/** What a dialect implements, and what it is given. */
@NullMarked
package dev.eoslint.analyzer.dialect.spi;

import org.jspecify.annotations.NullMarked;
