/**
 * A step of the build that turns lambdas and the comparisons of records into ordinary code, which
 * Java would otherwise generate anew in each run.
 */
@NullMarked
package dev.eoslint.prelinker;

import org.jspecify.annotations.NullMarked;
