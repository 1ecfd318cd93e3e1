/** Turns the intents of rules into edits of Java, properties and YAML files. It writes nothing. */
@NullMarked
package dev.eoslint.analyzer.fix;

import org.jspecify.annotations.NullMarked;
