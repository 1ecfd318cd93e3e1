package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A listener container without a transaction manager, as far as the code that makes it shows.
 *
 * @param maker the bean method that makes its factory; absent when Spring Boot makes it
 * @param creation the expression that creates the factory, under the same condition
 * @param fix how the container gets a manager: an instruction without a final period
 */
public record ContainerFact(Optional<Site> maker, Optional<Site> creation, String fix) {}
