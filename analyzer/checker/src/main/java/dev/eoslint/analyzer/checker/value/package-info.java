/**
 * The values that variables hold while the model checker simulates a program. Records, partitions
 * and offsets are exact, since delivery depends on them. Other data is symbolic, and only knows
 * from which records it derives.
 */
@NullMarked
package dev.eoslint.analyzer.checker.value;

import org.jspecify.annotations.NullMarked;
