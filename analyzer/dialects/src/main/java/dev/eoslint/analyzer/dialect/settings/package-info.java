/** Settings of clients that no code is seen to use, and the pipelines that they describe. */
@NullMarked
package dev.eoslint.analyzer.dialect.settings;

import org.jspecify.annotations.NullMarked;
