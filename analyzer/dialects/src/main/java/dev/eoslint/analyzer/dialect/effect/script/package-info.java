/** The Lua scripts that code has Redis run. */
@NullMarked
package dev.eoslint.analyzer.dialect.effect.script;

import org.jspecify.annotations.NullMarked;
