package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Site;
import java.util.Set;

/**
 * The work of one part of a chain. Some libraries act when they are called, others on subscription.
 *
 * @param code where the part is built
 * @param subscribed the ids of the steps that its subscription has run
 */
record ChainWork(Site code, Set<Integer> subscribed) {

  boolean contains(TracedStep step) {
    return step.isWithin(code) || subscribed.contains(step.id());
  }
}
