/**
 * The abstract state: heap objects and their typestates, forked at branches and joined where paths
 * meet.
 */
@NullMarked
package dev.eoslint.analyzer.engine.state;

import org.jspecify.annotations.NullMarked;
