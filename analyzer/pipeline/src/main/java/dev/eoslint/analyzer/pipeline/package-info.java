/**
 * Works out where each pipeline can lose or repeat a record, whatever its framework. The steps are
 * the packages {@code call}, {@code program}, {@code suspect}, {@code search}, {@code decision} and
 * {@code evidence}, in that order. They share these terms:
 *
 * <ul>
 *   <li><em>flow</em>: a pipeline while it is being analyzed. A <em>sender</em> consumes nothing.
 *   <li><em>event</em>: a call that the interpreter has visited. In a program, it is a
 *       <em>step</em>.
 *   <li><em>work</em>: a send or write that must happen for a record.
 *   <li><em>mark</em>: the write by which a duplicate check knows a record again.
 *   <li><em>drain</em>: the code that empties a buffer of records.
 *   <li><em>suspect</em>: a place that looks as if it loses work.
 *   <li><em>violation</em>: a run of the search in which work is lost or repeated.
 *   <li><em>loss</em>: a violation or an unrefuted suspect. A reported one becomes a <em>harm</em>.
 *   <li><em>verdict</em>: the delivery guarantee that a pipeline is found to have. Its
 *       <em>grounds</em> are the evidence, and a <em>gap</em> is what the analysis could not
 *       decide.
 * </ul>
 */
@NullMarked
package dev.eoslint.analyzer.pipeline;

import org.jspecify.annotations.NullMarked;
