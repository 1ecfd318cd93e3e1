/** Reads Helm charts. */
@NullMarked
package dev.eoslint.analyzer.infra.helm;

import org.jspecify.annotations.NullMarked;
