package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Raised;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Operators that see the exceptions of the publishers before them. */
record ErrorOperators(Subscription subscription) {

  void subscribe(Publisher made, AbstractValue upstream, Path path, Downstream downstream) {
    List<Raised> raised = attempt(made, upstream, path, downstream);
    switch (made.kind()) {
      case ON_ERROR -> {
        runHandlers(made, raised, path);
        raised.forEach(path.engine()::raise);
      }
      case MAP_ERROR -> {
        runHandlers(made, raised, path);
        raised.forEach(
            each -> path.engine().raise(new Raised(Failure.ANYTHING, false, each.state())));
      }
      case FINALLY, ON_TERMINATE, AFTER_TERMINATE -> {
        raised.forEach(each -> runCode(made, handling(each, made, path)));
        runCode(made, path);
        raised.forEach(path.engine()::raise);
      }
      case RETRY ->
          goOn(
              raised,
              made,
              path,
              failed -> subscription.to(upstream, failed.with(path.frame()), downstream));
      default -> recover(made, raised, path, downstream);
    }
  }

  private void recover(Publisher made, List<Raised> raised, Path path, Downstream downstream) {
    if (raised.isEmpty() && made.kind() != Kind.RESUME_WITH_VALUE) {
      runCode(made, path.aside());
    }
    if (isSelective(made, path)) {
      raised.forEach(
          each -> path.engine().raise(new Raised(each.type(), each.exact(), each.state().fork())));
    }
    goOn(
        raised,
        made,
        path,
        failed ->
            recover(
                made,
                failed,
                downstream.through(at -> {
                  path.observer()
                      .filter(any -> at.isReachable())
                      .ifPresent(observer -> observer.resumes(made));
                  return at;
                })));
  }

  private void recover(Publisher made, Path failed, Downstream downstream) {
    switch (made.kind()) {
      case RESUME_WITH_VALUE ->
          made.lastArgument().ifPresent(value -> downstream.next(value, failed));
      case RESUME ->
          made.lastArgument()
              .ifPresent(code ->
                  subscription.to(
                      failed.run(code, List.of(AbstractValue.opaque())), failed, downstream));
      default -> {
        runCode(made, failed);
        downstream.empty(failed);
      }
    }
  }

  /** Returns whether only some exceptions are recovered from. */
  private static boolean isSelective(Publisher made, Path path) {
    int most = made.kind() == Kind.RESUME_EMPTY ? 0 : 1;
    return made.arguments().size() > most
        || (most == 0 && made.arguments().stream().anyMatch(path::isCode));
  }

  /**
   * Subscribes to {@code upstream}. What comes behind the operator runs outside of it, since its
   * exceptions are no business of the operator.
   */
  private List<Raised> attempt(
      Publisher made, AbstractValue upstream, Path path, Downstream downstream) {
    int since = path.progress();
    if (made.many()) {
      Gathering gathering = new Gathering();
      List<Raised> raised =
          path.engine().attempt(engine -> subscription.to(upstream, path.with(engine), gathering));
      Path passing = gathering.passing(path);
      // Only this operator keeps a source going that is upstream of it.
      (made.kind() == Kind.CONTINUE ? passing : path)
          .observer()
          .ifPresent(observer -> observer.handles(made, path.state(), since));
      subscription.each(gathering.element(), made.site(), passing, downstream);
      return raised;
    }
    List<Consumer<Downstream>> signals = new ArrayList<>();
    List<Path> ends = new ArrayList<>();
    List<Raised> raised =
        path.engine()
            .attempt(engine ->
                subscription.to(upstream, path.with(engine), keeping(signals, ends, path)));
    path.observer().ifPresent(observer -> observer.handles(made, path.state(), since));
    signals.forEach(signal -> signal.accept(downstream));
    path.meet(ends);
    return raised;
  }

  /** Keeps the signals with the states in which they come. */
  private static Downstream keeping(
      List<Consumer<Downstream>> signals, List<Path> ends, Path outside) {
    UnaryOperator<Path> kept =
        at -> {
          ends.add(at.fork().with(outside.engine()));
          return ends.get(ends.size() - 1);
        };
    return Downstream.of(
            (element, end) -> signals.add(downstream -> downstream.next(element, end)),
            end -> signals.add(downstream -> downstream.empty(end)))
        .through(kept);
  }

  private static void runHandlers(Publisher made, List<Raised> raised, Path path) {
    if (raised.isEmpty()) {
      runCode(made, path.aside());
    }
    raised.forEach(each -> runCode(made, handling(each, made, path)));
  }

  private static void runCode(Publisher made, Path path) {
    List<AbstractValue> arguments =
        made.kind() == Kind.ON_TERMINATE || made.kind() == Kind.AFTER_TERMINATE
            ? List.of()
            : List.of(AbstractValue.opaque());
    made.lastArgument().filter(path::isCode).ifPresent(code -> path.run(code, arguments));
  }

  private static Path handling(Raised exception, Publisher made, Path path) {
    Typestate.Handler handler = handler(made, path);
    exception.state().changeAllStatuses(status -> status.whenCaught(handler));
    return path.with(exception.state())
        .with(path.frame().inScope(new Frame.ExceptionHandler(handler.site())));
  }

  private static Typestate.Handler handler(Publisher made, Path path) {
    Site site =
        made.lastArgument()
            .flatMap(code -> path.state().object(code, Closure.class))
            .map(closure -> closure.code().site())
            .orElse(made.site());
    String exception =
        made.arguments().size() > 1
            ? made.arguments().get(0).text().orElse(Failure.ANYTHING)
            : Failure.ANYTHING;
    return new Typestate.Handler(
        site, List.of(exception), false, made.site(), Optional.empty(), Optional.empty(), Set.of());
  }

  /** Goes on behind the exceptions as {@code way} says, and meets the way without any. */
  private static void goOn(List<Raised> raised, Publisher made, Path path, Consumer<Path> way) {
    List<Path> ends = new ArrayList<>(List.of(path.fork()));
    for (Raised each : raised) {
      Path failed = handling(each, made, path);
      way.accept(failed);
      ends.add(failed);
    }
    path.meet(ends);
  }
}
