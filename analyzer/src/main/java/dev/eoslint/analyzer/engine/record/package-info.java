/** What the interpreter saw during one execution: where calls led and how conditions came out. */
@NullMarked
package dev.eoslint.analyzer.engine.record;

import org.jspecify.annotations.NullMarked;
