/** The beans that the proofs combine into applications, wrong ones and their fixes. */
@NullMarked
package dev.eoslint.proofs.beans;

import org.jspecify.annotations.NullMarked;
