/** Code that takes records, but whose consumer or container is not in view. */
@NullMarked
package dev.eoslint.analyzer.dialect.handler;

import org.jspecify.annotations.NullMarked;
