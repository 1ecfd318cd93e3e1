package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.QueryAnswer;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records in the abstract state which branch a path took at a condition that depends on a yes-or-no
 * query, as in {@code if (repository.existsById(id))}. The record is a {@link QueryAnswer}, from
 * which the analysis later sees whether a duplicate check guards a write.
 */
public final class QueryDecisions {

  private QueryDecisions() {}

  /**
   * Notes in {@code state} that a condition held or not.
   *
   * @param site the condition
   * @param condition what it was evaluated to
   */
  public static void note(Site site, AbstractValue condition, boolean taken, State state) {
    for (int source : condition.sources()) {
      Optional<Boolean> yes =
          condition
              .reply()
              .filter(reply -> reply.question() == source)
              .map(reply -> taken != reply.negated());
      answer(source, state)
          .ifPresent(answer ->
              state.setStatus(source, answer.with(site, new QueryAnswer.Decision(taken, yes))));
    }
  }

  /**
   * Returns the questions whose answers went different ways on {@code states}: what differs between
   * those paths depends on them.
   */
  public static Set<Integer> dividing(List<State> states) {
    Set<Integer> found = new TreeSet<>();
    if (states.size() < 2) {
      return found;
    }
    for (State other : states.subList(1, states.size())) {
      found.addAll(other.protocol().idsBeside(states.get(0).protocol()));
      found.addAll(states.get(0).protocol().idsBeside(other.protocol()));
    }
    found.removeIf(question -> wentOneWay(question, states));
    return found;
  }

  /** A question that a path never asked is one on which it decided nothing. */
  private static boolean wentOneWay(int question, List<State> states) {
    QueryAnswer first = answer(question, states.get(0)).orElseGet(QueryAnswer::open);
    return states.stream()
        .skip(1)
        .allMatch(other -> answer(question, other).orElseGet(QueryAnswer::open).equals(first));
  }

  /** Returns whether {@code value} is the result of a query, or its negation. */
  public static boolean isAnswer(AbstractValue value, State state) {
    return value.reply().flatMap(reply -> answer(reply.question(), state)).isPresent();
  }

  /** Returns the questions whose answers flow into {@code value}. */
  public static Set<Integer> questions(AbstractValue value, State state) {
    Set<Integer> found = new TreeSet<>();
    value.sources().stream()
        .filter(source -> answer(source, state).isPresent())
        .forEach(found::add);
    return found;
  }

  private static Optional<QueryAnswer> answer(int object, State state) {
    List<QueryAnswer> answers = state.statuses(object, QueryAnswer.class);
    return answers.isEmpty() ? Optional.empty() : Optional.of(answers.get(0));
  }
}
