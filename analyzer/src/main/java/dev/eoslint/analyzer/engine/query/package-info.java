/** Questions that the tree answers without being executed. */
@NullMarked
package dev.eoslint.analyzer.engine.query;

import org.jspecify.annotations.NullMarked;
