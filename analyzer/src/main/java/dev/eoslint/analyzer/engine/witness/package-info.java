/** Records how a path came to a protocol state, and judges whether a real run can take it. */
@NullMarked
package dev.eoslint.analyzer.engine.witness;

import org.jspecify.annotations.NullMarked;
