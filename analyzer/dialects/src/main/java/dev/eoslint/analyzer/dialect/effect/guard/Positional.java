package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.origin.StoredRead;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Labels what stands at some place of a queue or a ranking. A retry may find other elements there.
 */
public record Positional() implements StoredRead {
  /** Returns {@code result} with this label, unless the query asks for all places. */
  public static AbstractValue label(AbstractValue result, Invocation query) {
    List<String> bounds = query.arguments().stream().flatMap(each -> each.text().stream()).toList();
    return Collections.indexOfSubList(bounds, List.of("0", "-1")) >= 0
        ? result
        : result.withSources(Set.of(query.state().addFact(new Positional())));
  }

  /** Returns whether such an element flows into one of the values. */
  public static boolean isIn(List<AbstractValue> values, State state) {
    return Sources.ofAll(values, state).stream()
        .anyMatch(source -> !state.statuses(source, Positional.class).isEmpty());
  }
}
