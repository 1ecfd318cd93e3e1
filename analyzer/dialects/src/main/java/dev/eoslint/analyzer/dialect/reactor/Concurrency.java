package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.model.Site;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Operators that let the elements of a {@code Flux} overtake each other, or divide them into
 * groups.
 *
 * <p>Source: the Javadoc of {@code Flux.flatMap}, {@code flatMapSequential}, {@code groupBy} and
 * {@code ParallelFlux.runOn}.
 */
final class Concurrency {

  private static final Set<String> OF_RECORD = Set.of("key", "value");

  private Concurrency() {}

  /**
   * Subscribes to {@code inner}, which the function of {@code made} has returned for an element.
   */
  static void flatten(
      Publisher made,
      AbstractValue inner,
      Subscription subscription,
      Path path,
      Downstream downstream) {
    Optional<ElementContext> outer = path.context();
    if (outer.isEmpty()) {
      subscription.to(inner, path, downstream);
      return;
    }
    boolean merges = made.many() && made.kind() == Kind.MERGE;
    boolean concurrent = (merges || made.kind() == Kind.MERGE_IN_ORDER) && !isLimitedToOne(made);
    if (merges && made.argument(1).filter(limit -> limit.text().isEmpty()).isPresent()) {
      path.observer().ifPresent(observer -> observer.passesUnknown(made));
    }
    Site function = made.functionSite(0, path.state());
    int since = path.progress();
    subscription.to(
        inner,
        path.with(outer.get().entering(Optional.of(function).filter(any -> concurrent))),
        downstream.through(at ->
            at.mapContext(context -> {
              if (context.asynchronous()) {
                context.observer().ifPresent(observer -> observer.awaits(function, since));
              }
              return context.leaving(outer.get(), !concurrent || !merges);
            })));
  }

  /** A limit from outside may be 1. */
  private static boolean isLimitedToOne(Publisher made) {
    return made.argument(1)
        .filter(limit -> limit.text().filter(text -> !text.equals("1")).isEmpty())
        .isPresent();
  }

  /** Returns the path of a group. Only the key and the value surely cut across partitions. */
  static Path grouped(Publisher made, Path path) {
    Set<String> called =
        made.argument(0)
            .flatMap(code -> path.state().object(code, Closure.class))
            .map(closure -> CalledNames.methodsIn(closure.code()))
            .orElseGet(Set::of);
    boolean byPartition = called.contains("partition") || called.contains("topicPartition");
    if (!byPartition && !Collections.disjoint(called, OF_RECORD)) {
      return path;
    } else if (!byPartition) {
      path.observer().ifPresent(observer -> observer.passesUnknown(made));
    }
    return path.mapContext(ElementContext::asPartition);
  }
}
