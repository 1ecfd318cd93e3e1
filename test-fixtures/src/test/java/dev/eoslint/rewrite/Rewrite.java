package dev.eoslint.rewrite;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A way to write code differently that keeps its behavior.
 *
 * @param changes gives one change for each place of a fixture at which the preconditions hold
 */
record Rewrite(String name, Function<Fixture, Stream<Change>> changes) {

  static List<Rewrite> all() {
    return Stream.of(
            UnrelatedCalls.all(),
            Wrappers.all(),
            Functions.all(),
            References.all(),
            Values.all(),
            Indirections.all(),
            Collaborators.all(),
            Carriers.all(),
            JoinedTasks.all())
        .flatMap(List::stream)
        .toList();
  }

  static Rewrite named(String name) {
    return Stream.concat(all().stream(), Names.all().stream())
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the rewrites that can be combined: no two of them declare the same name. */
  static List<Rewrite> refactorings() {
    return Stream.of(
            Stream.of(
                    "helper method",
                    "execute around",
                    "value from a helper",
                    "value from a Supplier",
                    "condition in a variable",
                    "bean behind an interface")
                .map(Rewrite::named)
                .toList(),
            Extractions.all(),
            Inlinings.all(),
            Renamings.all(),
            Holders.all(),
            Superclasses.all(),
            Providers.all(),
            MapForms.all())
        .flatMap(List::stream)
        .toList();
  }

  static Rewrite of(String name, Predicate<Target> precondition, Function<Target, Change> change) {
    return new Rewrite(name, fixture -> Target.in(fixture).filter(precondition).map(change));
  }

  /** Returns a rewrite of statements that have an {@link Target#input}. */
  static Rewrite withInput(
      String name, Predicate<Target> precondition, BiFunction<Target, Local, Change> change) {
    return of(
        name,
        precondition.and(target -> target.input().isPresent()),
        target -> change.apply(target, target.input().orElseThrow()));
  }
}
