package dev.eoslint.analyzer.engine.typestate;

import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records which branches the current path has taken on the result of a yes-or-no query, such as the
 * duplicate check {@code if (repository.existsById(id))}. It shows whether that check guards later
 * code.
 *
 * <p>A library model gives this typestate to an object that stands for the query (the "question"),
 * and makes that object a data flow source of the call's result. The interpreter then notes here
 * the outcome of each condition that the result flows into. A join keeps only the outcomes that all
 * paths share, so what remains is certain.
 *
 * @param decisions how the decisions went, by the site of their condition
 */
public record QueryAnswer(Map<Site, Decision> decisions) implements PathFact {

  /** Copies the decisions. */
  public QueryAnswer {
    decisions = Map.copyOf(decisions);
  }

  /**
   * How a decision went.
   *
   * @param taken whether its condition held
   * @param yes whether the answer was yes; absent when the condition says more or less than that
   */
  public record Decision(boolean taken, Optional<Boolean> yes) {}

  /** Returns the answer to a question that nothing was decided on yet. */
  public static QueryAnswer open() {
    return new QueryAnswer(Map.of());
  }

  /** Returns this answer after the decision at {@code site}. */
  public QueryAnswer with(Site site, Decision decision) {
    Map<Site, Decision> extended = new LinkedHashMap<>(decisions);
    extended.put(site, decision);
    return new QueryAnswer(extended);
  }

  /** Returns what all of {@code answers} have in common. */
  static QueryAnswer common(List<QueryAnswer> answers) {
    return answers.stream().reduce(QueryAnswer::commonWith).orElseGet(QueryAnswer::open);
  }

  private QueryAnswer commonWith(QueryAnswer other) {
    Map<Site, Decision> kept = new LinkedHashMap<>();
    decisions.forEach((site, decision) -> {
      if (decision.equals(other.decisions.get(site))) {
        kept.put(site, decision);
      }
    });
    return kept.size() == decisions.size() ? this : new QueryAnswer(kept);
  }
}
