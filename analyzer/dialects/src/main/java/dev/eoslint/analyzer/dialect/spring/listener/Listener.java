package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A listener method.
 *
 * @param annotation its {@code @KafkaListener}, which may be on the class, inherited or composed
 * @param retried the listener whose dead letters it gets, and whose attributes it shares
 */
record Listener(
    TypeSymbol bean, MethodSymbol method, MergedAnnotation annotation, Optional<Listener> retried) {

  /** What the text of a member or of an argument is that says yes. */
  static final Optional<String> YES = Optional.of("true");

  Listener(TypeSymbol bean, MethodSymbol method, MergedAnnotation annotation) {
    this(bean, method, annotation, Optional.empty());
  }

  /** Returns the listener whose annotations set up the container. */
  Listener main() {
    return retried.orElse(this);
  }

  Optional<MergedAnnotation> retryableTopic() {
    return Stream.concat(
            MergedAnnotations.on(main().method(), SpringTypes.RETRYABLE_TOPIC).stream(),
            MergedAnnotations.on(main().method().owner(), SpringTypes.RETRYABLE_TOPIC).stream())
        .findFirst();
  }

  /** Returns the text of a member of the annotation, if it is written and known. */
  Optional<String> text(String member, State state, Frame frame, Engine engine) {
    return annotation.member(member).flatMap(value -> value.text(state, frame, engine));
  }

  /**
   * Returns whether the listener takes whole polls, if it says so itself: by its annotation, or by
   * a parameter that only a container of batches can give it.
   */
  Optional<Boolean> takesBatches(State state, Frame frame, Engine engine) {
    boolean needed = method.parameterTypes().anyMatch(Listener::isBatch);
    return needed
        ? Optional.of(true)
        : annotation.member("batch").map(member -> text("batch", state, frame, engine).equals(YES));
  }

  private static boolean isBatch(JavaType type) {
    return type.is(SpringTypes.RECORDS)
        || (type.is("java.util.List")
            && type.elementType()
                .filter(each -> each.is(SpringTypes.RECORD) || each.is(SpringTypes.MESSAGE))
                .isPresent());
  }
}
