/** The sample application with mistakes. */
@NullMarked
package dev.eoslint.proofs.quarkus.wrong;

import org.jspecify.annotations.NullMarked;
