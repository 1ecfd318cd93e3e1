/** What the proof needs around the two sample applications, which run in one process. */
@NullMarked
package dev.eoslint.proofs.quarkus;

import org.jspecify.annotations.NullMarked;
