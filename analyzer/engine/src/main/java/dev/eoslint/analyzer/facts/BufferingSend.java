package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;

/**
 * A send that returns true as soon as its record is buffered, with the words for code that trusts
 * that result.
 */
public record BufferingSend(Site site, Frame frame, Value topic, Explanation explanation) {}
