/** Finds the endpoint that gets a request, and tells whether anything there reads its key. */
@NullMarked
package dev.eoslint.analyzer.receiver;

import org.jspecify.annotations.NullMarked;
