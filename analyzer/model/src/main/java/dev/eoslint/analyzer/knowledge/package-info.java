/** What eoslint knows of libraries and guesses from names, as tables. */
@NullMarked
package dev.eoslint.analyzer.knowledge;

import org.jspecify.annotations.NullMarked;
