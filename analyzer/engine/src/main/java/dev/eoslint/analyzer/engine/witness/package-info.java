/**
 * Records the paths on which an object reached a typestate, and judges whether a real run can take
 * one of them. Joined abstract states include some that no run reaches, so an error needs such a
 * path as proof.
 */
@NullMarked
package dev.eoslint.analyzer.engine.witness;

import org.jspecify.annotations.NullMarked;
