/** What code finds at run time: configuration files, variables and system properties. */
@NullMarked
package dev.eoslint.analyzer.environment;

import org.jspecify.annotations.NullMarked;
