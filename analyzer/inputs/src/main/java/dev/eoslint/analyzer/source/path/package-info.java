/** File names that do not depend on the locale. */
@NullMarked
package dev.eoslint.analyzer.source.path;

import org.jspecify.annotations.NullMarked;
