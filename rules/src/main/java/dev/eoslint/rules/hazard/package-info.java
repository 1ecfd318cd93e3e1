/** How the rules that also judge plain clients describe the same mistake under a framework. */
@NullMarked
package dev.eoslint.rules.hazard;

import org.jspecify.annotations.NullMarked;
