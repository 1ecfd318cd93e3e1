/** Runs a program with one fault at a time, on one thread, and counts what arrives. */
@NullMarked
package dev.eoslint.oracle.runner;

import org.jspecify.annotations.NullMarked;
