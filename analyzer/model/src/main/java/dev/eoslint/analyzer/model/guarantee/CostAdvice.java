package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Site;

/**
 * A way to get the same guarantee at a lower cost. It is shown in the map and is never a finding.
 *
 * @param name kebab-case: {@code transaction-per-record}
 * @param text full sentences: what is costly, and what to do instead
 */
public record CostAdvice(String name, Site site, String text) {}
