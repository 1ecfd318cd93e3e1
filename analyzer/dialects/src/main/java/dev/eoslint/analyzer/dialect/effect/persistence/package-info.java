/** Database reads, writes and transactions. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.persistence;

import org.jspecify.annotations.NullMarked;
