/** Makes the class-data sharing archive with which the launchers start Java. */
@NullMarked
package dev.eoslint.cli.archive;

import org.jspecify.annotations.NullMarked;
