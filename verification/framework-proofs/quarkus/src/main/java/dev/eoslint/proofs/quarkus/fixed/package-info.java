/** The sample application after the fixes that eoslint proposes. */
@NullMarked
package dev.eoslint.proofs.quarkus.fixed;

import org.jspecify.annotations.NullMarked;
