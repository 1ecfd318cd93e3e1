package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Code with a send or an effect that a pipeline is taken never to run.
 *
 * @param owner the class and method that it is written in
 * @param condition the condition or selector that was decided
 * @param reason a clause without line numbers, with the values that decided it
 * @param values those values, with their origins
 * @param work the sends and effects in it and in what it calls; at least one
 */
public record DeadBranch(
    Site site, String owner, Site condition, String reason, List<Value> values, List<Call> work) {

  private static final int MOST_NAMES = 3;

  /** Copies the lists. */
  public DeadBranch {
    values = List.copyOf(values);
    work = List.copyOf(work);
  }

  /** A send or an effect, with its class and method. */
  public record Call(Site site, String name) {}

  /** Returns the claim as one sentence without line numbers. */
  public String text() {
    List<String> names =
        work.stream().map(call -> "'" + call.name() + "'").distinct().sorted().toList();
    return "The branch of '%s' that leads to %s%s never runs, because %s."
        .formatted(
            owner,
            String.join(", ", names.subList(0, Math.min(MOST_NAMES, names.size()))),
            names.size() > MOST_NAMES ? " and more" : "",
            reason);
  }

  /** Returns where the values are written, outside the condition itself. */
  public List<Site> origins() {
    return values.stream()
        .flatMap(value -> value.innermostOrigin().stream())
        .filter(origin -> !condition.contains(origin))
        .distinct()
        .toList();
  }

  /** Returns this branch without credentials: of its values, only the origins remain. */
  public DeadBranch masked(UnaryOperator<String> mask) {
    return new DeadBranch(
        site,
        owner,
        condition,
        mask.apply(reason),
        values.stream().<Value>map(value -> new Value.Unknown(value.origins())).toList(),
        work);
  }
}
