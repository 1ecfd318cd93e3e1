/** What the release of a framework means for verdicts. */
@NullMarked
package dev.eoslint.analyzer.dialect.version;

import org.jspecify.annotations.NullMarked;
