package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.FilteredElements;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.engine.typestate.QueryAnswer;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The checks made on the current path, and the branches taken on their results. */
public final class Checks {

  private static final JavaType QUESTION = JavaType.library("result of a check");
  private static final String PROGRESS = "progress";

  /** Kept on an object of its own, because the engine owns the typestate of the question. */
  private record Progress(int question, Check check) implements PathFact {}

  private Checks() {}

  /**
   * Labels the result of a call whose first argument is the key, unless a retry has another key.
   */
  public static AbstractValue resultOf(Check check, AbstractValue result, Invocation invocation) {
    if (check.kind() == Check.Kind.LOOKUP && CachedLookups.isStale(invocation)) {
      return result;
    } else if (!hasNewKey(invocation)) {
      StoreLog.checks(check, result, invocation);
    }
    return labelled(check, result, invocation);
  }

  /** As above, for a check of a row as a whole. */
  public static AbstractValue resultOf(
      Check.Kind kind, String call, Store store, AbstractValue result, Invocation invocation) {
    return resultOf(Check.of(kind, call, store, invocation), result, invocation);
  }

  /** As {@link #resultOf}, for an outcome that is not the result of the call. */
  static AbstractValue labelled(Check check, AbstractValue result, Invocation invocation) {
    return hasNewKey(invocation) ? result : resultOf(check, result, invocation.state());
  }

  /** Returns {@code result}, labelled so that branches on it are recorded. */
  public static AbstractValue resultOf(Check check, AbstractValue result, State state) {
    int question = open(check, state);
    return new Opaque(
            result.typeIfOpaque(),
            result.sources(),
            Optional.of(new AbstractValue.Reply(question, false)))
        .withSources(Set.of(question));
  }

  /** Returns the source that labels values of {@code check}, the same one for repeated reads. */
  public static int label(Check check, State state) {
    for (Progress each : state.allStatuses(Progress.class)) {
      if (each.check.equals(check)) {
        return each.question;
      }
    }
    return open(check, state);
  }

  private static boolean hasNewKey(Invocation check) {
    return ValueOrigins.of(check.argumentOrOpaque(0), check.state()).changesOnRetry();
  }

  private static int open(Check check, State state) {
    int progress = state.allocate(new LibraryObject(QUESTION, Optional.empty(), Map.of()));
    int question =
        state.allocate(
            new LibraryObject(
                QUESTION,
                Optional.of(check.site()),
                Map.of(PROGRESS, new AbstractValue.Reference(progress))));
    state.setStatus(question, QueryAnswer.open());
    state.setStatus(progress, new Progress(question, check));
    return question;
  }

  /** Returns the checks whose results are among {@code sources}. */
  public static List<Check> among(Set<Integer> sources, State state) {
    Set<Check> checks = new LinkedHashSet<>();
    for (int source : new TreeSet<>(sources)) {
      if (state.object(source).orElse(null) instanceof LibraryObject question
          && question.attributes().get(PROGRESS) instanceof AbstractValue.Reference progress) {
        for (Progress each : state.statuses(progress.id(), Progress.class)) {
          checks.add(each.check);
        }
      }
    }
    return List.copyOf(checks);
  }

  /** Returns the checks made on this path. */
  public static List<Check> made(State state) {
    return progress(state).map(Progress::check).distinct().toList();
  }

  /** Returns a lookup that has found no row of {@code table} on each way to {@code call}. */
  public static Optional<Check> missed(Store table, Invocation call) {
    return guardsOf(call).stream()
        .filter(guard -> !guard.found().orElse(true))
        .map(Guard::check)
        .filter(check ->
            check.kind() == Check.Kind.LOOKUP
                && check.column().isEmpty()
                && table.is(check.store()))
        .findFirst();
  }

  /** Returns whether a call depends on the answer of a check that may have asked {@code store}. */
  public static boolean followsCheckOf(Store store, Invocation call) {
    return guardsOf(call).stream().anyMatch(guard -> guard.check().store().mayBe(store));
  }

  /** Returns the guards of a call: those of its path, and the filters that its data passed. */
  static List<Guard> guardsOf(Invocation invocation) {
    State state = invocation.state();
    List<Progress> made = progress(state).toList();
    if (made.isEmpty()) {
      return List.of();
    }
    List<Guard> all =
        Stream.concat(made.stream().flatMap(each -> branches(each, state)), filters(invocation))
            .distinct()
            .toList();
    return all.stream().filter(guard -> !isRefinedByColumn(guard, all)).toList();
  }

  private static Stream<Guard> branches(Progress progress, State state) {
    List<QueryAnswer> answers = state.statuses(progress.question, QueryAnswer.class);
    if (answers.size() == 1 && answers.get(0).decisions().isEmpty()) {
      return Stream.empty();
    }
    return answers.stream()
        .flatMap(answer -> answer.decisions().entrySet().stream())
        .sorted(Map.Entry.comparingByKey())
        .map(it ->
            new Guard(progress.check, it.getKey(), it.getValue().taken(), it.getValue().yes()));
  }

  private static Stream<Guard> filters(Invocation invocation) {
    State state = invocation.state();
    Set<Integer> sources = new TreeSet<>(Sources.ofAll(invocation.arguments(), state));
    invocation.receiver().ifPresent(receiver -> sources.addAll(Sources.of(receiver, state)));
    invocation.frame().iterations().forEach(loop -> sources.addAll(loop.sources()));
    return sources.stream()
        .flatMap(source -> state.statuses(source, FilteredElements.class).stream())
        .flatMap(filtered ->
            among(filtered.questions(), state).stream()
                .map(check -> new Guard(check, filtered.filter(), true, filtered.yes())));
  }

  /** A condition on a column depends on the row too, but only the column decides it. */
  private static boolean isRefinedByColumn(Guard guard, List<Guard> all) {
    return guard.check().column().isEmpty()
        && guard.found().isEmpty()
        && all.stream()
            .anyMatch(other ->
                other.check().column().isPresent()
                    && other.condition().equals(guard.condition())
                    && other.check().readsSameRowAs(guard.check()));
  }

  private static Stream<Progress> progress(State state) {
    return state.allStatuses(Progress.class).stream();
  }
}
