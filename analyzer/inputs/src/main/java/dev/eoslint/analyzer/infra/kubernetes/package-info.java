/** Reads Kubernetes manifests. */
@NullMarked
package dev.eoslint.analyzer.infra.kubernetes;

import org.jspecify.annotations.NullMarked;
