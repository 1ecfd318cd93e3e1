package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Operators that do something with each element. */
record ElementOperators(Subscription subscription) {

  /** The operators whose function {@link #take} runs for each element. */
  private static final Set<Kind> RUN_FUNCTION =
      EnumSet.of(
          Kind.MAP,
          Kind.HANDLE,
          Kind.OBSERVE,
          Kind.MERGE,
          Kind.MERGE_IN_ORDER,
          Kind.CONCAT,
          Kind.FLATTEN_COLLECTION,
          Kind.DELAY,
          Kind.ZIP_WITH_RESULT,
          Kind.ZIP_WITH_OTHER,
          Kind.FILTER,
          Kind.CUT);

  void subscribe(Publisher made, AbstractValue upstream, Path path, Downstream downstream) {
    if (!RUN_FUNCTION.contains(made.kind())) {
      runAside(made, path);
    }
    subscription.to(
        upstream,
        path,
        Downstream.of((element, at) -> take(made, element, at, downstream), downstream::empty));
  }

  private void take(Publisher made, AbstractValue element, Path path, Downstream downstream) {

    if (!path.isReachable()) {
      return;
    } else if (ReactiveOperator.ofReactor(made.operator()).is(Trait.CANCELS)) {
      // The source is cancelled, and so never adds the offsets of a poll to its transaction.
      path.observer().ifPresent(observer -> observer.passesUnknown(made));
    }
    switch (made.kind()) {
      case MAP -> downstream.next(run(made, element, path), path);
      case HANDLE -> {
        run(made, element, path);
        downstream.next(Path.derived(element), path);
      }
      case OBSERVE -> {
        run(made, element, path);
        downstream.next(element, path);
      }
      case MERGE, MERGE_IN_ORDER, CONCAT ->
          Concurrency.flatten(made, run(made, element, path), subscription, path, downstream);
      case FLATTEN_COLLECTION ->
          subscription.eachOf(run(made, element, path), made.site(), path, downstream);
      case DELAY ->
          downstream.next(
              element, subscription.waitFor(run(made, element, path), path).after(path));
      case ZIP_WITH_RESULT -> zip(element, run(made, element, path), made, path, downstream);
      case ZIP_WITH_OTHER ->
          made.argument(0).ifPresent(other -> zip(element, other, made, path, downstream));
      case FILTER, CUT -> select(made, run(made, element, path), element, path, downstream);
      case SELECT, TAKE -> select(made, AbstractValue.opaque(), element, path, downstream);
      case MOVE -> downstream.next(element, path.elsewhere());
      case MAY_MOVE -> downstream.next(element, path.at(Path.Place.ELSEWHERE));
      case MOVE_TO_RAILS -> downstream.next(element, onRails(made, path));
      case PASS, ON_COMPLETE -> downstream.next(element, path);
      default -> {
        path.mayFail();
        if (path.context().isPresent()) {
          follow(made, element, path, downstream);
        } else {
          downstream.next(Path.derived(element), path.elsewhere());
        }
      }
    }
  }

  /** The rails of a parallel flux run at the same time. */
  private static Path onRails(Publisher made, Path path) {
    return path.mapContext(
            context -> context.entering(Optional.of(made.functionSite(0, path.state()))))
        .elsewhere();
  }

  /** Takes an element whose order matters. */
  private static void follow(
      Publisher made, AbstractValue element, Path path, Downstream downstream) {
    switch (made.kind()) {
      case GROUP, WINDOW ->
          downstream.next(
              Publisher.fluxOf(element, made.site(), path.state()),
              made.kind() == Kind.GROUP ? Concurrency.grouped(made, path) : path);
      case BUFFER -> downstream.next(path.listOf(element), path);
      case DEFER -> downstream.next(element, path);
      default -> {
        path.observer().ifPresent(observer -> observer.passesUnknown(made));
        downstream.next(Path.derived(element), path.at(Path.Place.ELSEWHERE));
      }
    }
  }

  /** What other operators are given runs at some time, perhaps. */
  private static void runAside(Publisher made, Path path) {
    made.arguments().stream()
        .filter(path::isCode)
        .forEach(code -> path.aside().run(code, List.of()));
  }

  private static AbstractValue run(Publisher made, AbstractValue element, Path path) {
    List<AbstractValue> arguments =
        made.kind() == Kind.HANDLE ? List.of(element, AbstractValue.opaque()) : List.of(element);
    return made.argument(0)
        .filter(path::isCode)
        .map(code -> path.run(code, arguments))
        .orElseGet(() -> Path.derived(element));
  }

  private void zip(
      AbstractValue element,
      AbstractValue other,
      Publisher made,
      Path path,
      Downstream downstream) {
    Gathering gathering = subscription.waitFor(other, path);
    Path after = gathering.after(path);
    AbstractValue pair =
        made.argument(1)
            .filter(path::isCode)
            .map(combinator -> after.run(combinator, List.of(element, gathering.element())))
            .orElseGet(() -> Path.derived(element, gathering.element()));
    downstream.next(pair, after);
  }

  /** Hands {@code element} on where the decision on {@code test} lets it through. */
  private static void select(
      Publisher made, AbstractValue test, AbstractValue element, Path path, Downstream downstream) {
    boolean decides = made.kind() == Kind.FILTER;
    if (decides && test.isKnown(true)) {
      downstream.next(element, path);
    } else if (decides && test.isKnown(false)) {
      downstream.empty(path);
    } else {
      Path without = path.fork();
      path.engine().decided(made.site(), test, true, path.state());
      path.engine().decided(made.site(), test, false, without.state());
      downstream.next(element, path.under(made.site()));
      downstream.empty(without);
      path.meet(List.of(path.fork(), without));
    }
  }
}
