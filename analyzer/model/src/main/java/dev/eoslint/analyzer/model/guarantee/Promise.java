package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Site;

/**
 * A guarantee that the user demands of a pipeline.
 *
 * @param site the comment, or the entry in the settings
 */
public record Promise(Guarantee guarantee, Site site) {}
