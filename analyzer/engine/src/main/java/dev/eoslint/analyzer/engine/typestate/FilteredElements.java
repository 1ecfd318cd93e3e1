package dev.eoslint.analyzer.engine.typestate;

import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * A data flow label on the stream elements that passed a filter which depends on yes-or-no queries,
 * as in {@code filter(order -> !repository.existsById(order.id()))}. The outcome holds for those
 * elements and not for the path, so a {@link QueryAnswer} cannot record it.
 *
 * @param yes the answer for those elements; absent when the predicate says more than that
 */
public record FilteredElements(Site filter, Set<Integer> questions, Optional<Boolean> yes)
    implements PathFact {}
