/** How offsets are computed and committed. */
@NullMarked
package dev.eoslint.analyzer.dialect.kafka.offsets;

import org.jspecify.annotations.NullMarked;
