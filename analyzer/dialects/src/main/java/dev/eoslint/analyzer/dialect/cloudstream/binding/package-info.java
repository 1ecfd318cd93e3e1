/** What the properties under {@code spring.cloud.stream} mean for bindings and their clients. */
@NullMarked
package dev.eoslint.analyzer.dialect.cloudstream.binding;

import org.jspecify.annotations.NullMarked;
