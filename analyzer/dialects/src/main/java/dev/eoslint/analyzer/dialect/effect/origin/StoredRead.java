package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.typestate.PathFact;

/** A fact that labels the answer of a query, or what is computed from one. */
public interface StoredRead extends PathFact {}
