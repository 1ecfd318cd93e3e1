/**
 * A step of the build that replaces {@code invokedynamic} in the analyzer's jar with plain classes
 * and calls. It is not shipped.
 *
 * <p>eoslint runs with only Java's fast compiler (C1). That compiler makes a native call to
 * allocate each capturing lambda, and runs a record's {@code equals} and {@code hashCode} through
 * chains of method handles. {@code javac} has an option to avoid this only for string
 * concatenation.
 */
@NullMarked
package dev.eoslint.desugar;

import org.jspecify.annotations.NullMarked;
