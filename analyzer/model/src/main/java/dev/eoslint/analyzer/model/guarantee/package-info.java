/** What each pipeline guarantees: the verdicts that the map shows and promises are held to. */
@NullMarked
package dev.eoslint.analyzer.model.guarantee;

import org.jspecify.annotations.NullMarked;
