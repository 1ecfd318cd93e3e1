/** Failure drills for tests of Kafka applications. Start at {@link dev.eoslint.drills.Drill}. */
@NullMarked
package dev.eoslint.drills;

import org.jspecify.annotations.NullMarked;
