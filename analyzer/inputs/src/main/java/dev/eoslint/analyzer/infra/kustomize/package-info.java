/** Renders the overlays of Kustomize, so that each entry keeps the place where a user wrote it. */
@NullMarked
package dev.eoslint.analyzer.infra.kustomize;

import org.jspecify.annotations.NullMarked;
