package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import java.util.List;
import java.util.Optional;

/** Operators that wait for the end of the publisher before them, or see that it was empty. */
final class Operators {

  private final Subscription subscription;
  private final ElementOperators elements;
  private final ErrorOperators errors;

  Operators(Subscription subscription) {
    this.subscription = subscription;
    this.elements = new ElementOperators(subscription);
    this.errors = new ErrorOperators(subscription);
  }

  void subscribe(Publisher made, AbstractValue upstream, Path path, Downstream downstream) {
    switch (made.kind()) {
      case ON_ERROR,
          MAP_ERROR,
          ON_TERMINATE,
          AFTER_TERMINATE,
          FINALLY,
          RETRY,
          RESUME,
          RESUME_WITH_VALUE,
          RESUME_EMPTY,
          CONTINUE ->
          errors.subscribe(made, upstream, path, downstream);
      case COLLECT, COLLECT_LIST, FIRST, LAST, REDUCE -> collect(made, upstream, path, downstream);
      case SUBSCRIBE_ELSEWHERE -> subscription.to(upstream, path.elsewhere(), downstream);
      case ON_COMPLETE -> {
        if (path.context().isEmpty()) {
          elements.subscribe(made, upstream, path, downstream);
        } else {
          Path after = toEnd(upstream, path, downstream);
          made.argument(0).ifPresent(code -> after.run(code, List.of()));
        }
      }
      case BEFORE_SUBSCRIBE -> {
        made.argument(0).ifPresent(code -> path.run(code, List.of()));
        subscription.to(upstream, path, downstream);
      }
      case ON_SUBSCRIBE -> {
        made.argument(0).ifPresent(code -> path.run(code, List.of(AbstractValue.opaque())));
        subscription.to(upstream, path, downstream);
      }
      case ON_SUCCESS -> subscription.to(upstream, path, observed(made, downstream));
      case SWITCH_IF_EMPTY, DEFAULT_IF_EMPTY ->
          subscription.to(upstream, path, replacing(made, downstream));
      case THEN, THEN_RETURN -> then(made, upstream, path, downstream);
      case CONCAT_WITH, MERGE_WITH -> {
        if (made.kind() == Kind.MERGE_WITH) {
          path.observer().ifPresent(observer -> observer.passesUnknown(made));
        }
        Path after = toEnd(upstream, path, downstream);
        made.argument(0).ifPresent(other -> subscription.to(other, after, downstream));
      }
      default -> elements.subscribe(made, upstream, path, downstream);
    }
  }

  /** Hands all elements on, and returns the path after the last. */
  private Path toEnd(AbstractValue upstream, Path path, Downstream downstream) {
    Gathering gathering = new Gathering();
    subscription.to(upstream, path, gathering.watching(downstream));
    return path.withContext(gathering.contextAfter(path));
  }

  private static Downstream observed(Publisher made, Downstream downstream) {
    Downstream observer =
        (element, path) -> made.argument(0).ifPresent(code -> path.run(code, List.of(element)));
    return Downstream.of(
        (element, path) -> {
          observer.next(element, path);
          downstream.next(element, path);
        },
        path -> {
          observer.next(new AbstractValue.Null(), path);
          downstream.empty(path);
        });
  }

  private Downstream replacing(Publisher made, Downstream downstream) {
    AbstractValue other = made.argument(0).orElseGet(AbstractValue::opaque);
    return Downstream.of(
        downstream,
        made.kind() == Kind.DEFAULT_IF_EMPTY
            ? path -> downstream.next(other, path)
            : path -> subscription.to(other, path, downstream));
  }

  private void then(Publisher made, AbstractValue upstream, Path path, Downstream downstream) {
    Path after = subscription.waitFor(upstream, path).after(path);
    Optional<AbstractValue> other = made.argument(0);
    if (!after.isReachable()) {
      return;
    } else if (other.isEmpty()) {
      downstream.empty(after);
    } else if (made.kind() == Kind.THEN_RETURN) {
      downstream.next(other.get(), after);
    } else {
      subscription.to(other.get(), after, downstream);
    }
  }

  private void collect(Publisher made, AbstractValue upstream, Path path, Downstream downstream) {
    Gathering gathering = subscription.waitFor(upstream, path);
    Path after = gathering.after(path);
    AbstractValue element = gathering.element();
    made.arguments().stream()
        .filter(path::isCode)
        .forEach(code -> after.run(code, List.of(element, element)));
    downstream.next(collected(made, element, after), after);
  }

  private static AbstractValue collected(Publisher made, AbstractValue element, Path path) {
    return switch (made.kind()) {
      case FIRST, LAST, REDUCE -> element;
      case COLLECT_LIST -> path.listOf(element);
      default -> Path.derived(element);
    };
  }
}
