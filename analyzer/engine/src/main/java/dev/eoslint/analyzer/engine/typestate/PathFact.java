package dev.eoslint.analyzer.engine.typestate;

/**
 * A typestate that only notes what a path has done, such as a query. It overrides nothing, so
 * exceptions and unseen code need not visit it.
 */
public interface PathFact extends Typestate {}
