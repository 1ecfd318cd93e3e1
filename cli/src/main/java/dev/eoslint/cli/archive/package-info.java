/** The run from which the launchers' class-data archive is made. */
@NullMarked
package dev.eoslint.cli.archive;

import org.jspecify.annotations.NullMarked;
