/** From language facts to the model: one reader for each framework or library. */
@NullMarked
package dev.eoslint.analyzer.dialect;

import org.jspecify.annotations.NullMarked;
