/** HTTP requests. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.http;

import org.jspecify.annotations.NullMarked;
