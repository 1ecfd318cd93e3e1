package dev.eoslint.analyzer.dialect.effect.catalogue;

import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.List;
import java.util.Optional;

/** What is assumed of a call on a type of the catalogue that no row has described. */
public enum Unlisted {
  /** It builds, reads or configures something. */
  HARMLESS,
  /** It is named like a query of another system. */
  SEEMS_TO_READ,
  /** It is weighed as a call of an unknown library is. */
  DOUBTFUL,
  /** It reaches another system, and may change something there. */
  ACTS;

  private static final List<String> STORES =
      List.of("entities", "documents", "repository", "active-record");

  /** Classifies a call with {@code count} arguments. */
  public static Unlisted of(Catalogue catalogue, String type, String method, int count) {
    Optional<TypeRules> rules = catalogue.rulesOf(type);
    Optional<CallRule> row = rules.flatMap(known -> known.rule(method, count));
    if (row.isPresent()) {
      // A row is not applied to a lazy request that comes from elsewhere.
      return row.get().acts() ? ACTS : HARMLESS;
    } else if (Guess.UNLISTED_LIFE_CYCLE.matches(method)) {
      return HARMLESS;
    } else if (Guess.UNLISTED_READ.matches(method)
        && !Guess.UNLISTED_READ_AND_WRITE.matches(method)) {
      return rules.flatMap(known -> known.receiver().kind()).isPresent() ? SEEMS_TO_READ : HARMLESS;
    } else if (rules.flatMap(known -> known.receiver().kind()).isPresent()
        || STORES.stream().anyMatch(mark -> catalogue.isMarked(mark, type))) {
      return Guess.UNLISTED_SETTER.matches(method) && count <= 1 ? DOUBTFUL : ACTS;
    }
    boolean onlyData =
        rules
            .filter(known ->
                known.receiver() == Receiver.REQUEST
                    && known.rules().stream().noneMatch(CallRule::acts))
            .isPresent();
    return onlyData ? HARMLESS : DOUBTFUL;
  }
}
