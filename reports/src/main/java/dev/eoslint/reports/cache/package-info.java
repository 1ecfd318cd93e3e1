/** Keeps what a check has printed and written, for as long as nothing that it has read changes. */
@NullMarked
package dev.eoslint.reports.cache;

import org.jspecify.annotations.NullMarked;
