package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A listener container without a transaction manager, as far as the code that makes it shows.
 *
 * @param maker the bean method that makes its factory; absent when Spring Boot makes it
 * @param creation the expression that creates the factory, under the same condition
 * @param fix how the container gets a manager: an instruction without a final period
 * @param explanation the framework's own words for a transaction without the listener's offset
 */
public record ContainerFact(
    Optional<Site> maker, Optional<Site> creation, String fix, Explanation explanation) {

  public ContainerFact(Optional<Site> maker, Optional<Site> creation, String fix) {
    this(maker, creation, fix, Explanation.NONE);
  }

  /**
   * Returns a framework that commits offsets outside the transactions of its listener.
   *
   * @param message one sentence that says so in its terms
   * @param fix an instruction without a final period
   */
  public static ContainerFact committingOutside(String message, String fix) {
    return new ContainerFact(
        Optional.empty(), Optional.empty(), fix, Explanation.NONE.withMessage(message));
  }
}
