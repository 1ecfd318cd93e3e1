package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.model.Grounds;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code DeadLetterPublishingRecoverer}, which skips a record for which it finds no topic. */
final class DeadLetters {
  static final String RECOVERER = SpringTypes.KAFKA + "listener.DeadLetterPublishingRecoverer";

  private static final String MAY_SKIP = "may find no destination";

  private DeadLetters() {}

  static AbstractValue create(Invocation creation) {
    boolean maySkip =
        creation.lastArgument().filter(any -> creation.arguments().size() > 1).stream()
            .map(resolver ->
                creation
                    .engine()
                    .run(
                        resolver,
                        List.of(),
                        creation.state().fork(),
                        creation.frame().elsewhere(),
                        Engine.Timing.IN_PLACE))
            .flatMap(destination -> destination.alternatives().stream())
            .anyMatch(AbstractValue.Null.class::isInstance);
    return creation.newObject(
        RECOVERER, maySkip ? Map.of(MAY_SKIP, AbstractValue.opaque()) : Map.of());
  }

  /** Returns the recoverer of {@code handler}, if it publishes dead letters. */
  static Optional<LibraryObject> of(LibraryObject handler, Execution at) {
    return handler
        .attribute(ErrorHandlerSemantics.RECOVERER)
        .flatMap(recoverer -> at.state().object(recoverer, LibraryObject.class))
        .filter(recoverer -> recoverer.type().is(RECOVERER));
  }

  static Grounds gapsOf(LibraryObject recoverer) {
    return recoverer
        .creation()
        .filter(site -> recoverer.attribute(MAY_SKIP).isPresent())
        .map(site ->
            Grounds.open(
                Grounds.Doubt.LOSS,
                site,
                "The destination resolver can return null, which skips the failed record.",
                "Return a dead-letter topic for every record."))
        .orElse(Grounds.NONE);
  }
}
