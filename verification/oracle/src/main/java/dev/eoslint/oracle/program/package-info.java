/** What the generator hands to the runner. */
@NullMarked
package dev.eoslint.oracle.program;

import org.jspecify.annotations.NullMarked;
