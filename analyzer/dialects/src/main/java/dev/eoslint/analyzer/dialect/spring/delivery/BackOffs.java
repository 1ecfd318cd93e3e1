package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.source.Numerals;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How often and how long a back-off of Spring retries.
 *
 * @param retries the attempts after the first; empty if unknown or unlimited
 * @param millis the sum of all waits, if it is known
 */
record BackOffs(boolean endless, Optional<Long> retries, Optional<Long> millis) {
  static final String ENDLESS = "endless";
  static final String RETRIES = "retries";
  static final String INTERVAL = "interval";

  /** Returns the attributes of the back-off that {@code creation} makes. */
  static Map<String, AbstractValue> attributes(Invocation creation) {
    Map<String, AbstractValue> found = new HashMap<>();
    boolean fixed = creation.typeName().endsWith(".FixedBackOff");
    if (creation.typeName().endsWith("WithMaxRetries")) {
      creation.argument(0).ifPresent(count -> found.put(RETRIES, count));
    } else if (!fixed
        || creation.arguments().size() < 2
        || ConstantNames.areGivenTo(creation, "UNLIMITED_ATTEMPTS", "MAX_VALUE")) {
      found.put(ENDLESS, AbstractValue.opaque());
    } else {
      found.put(INTERVAL, creation.arguments().get(0));
      found.put(RETRIES, creation.arguments().get(1));
    }
    return found;
  }

  /** Returns the back-off among the arguments of a handler, unless it has the default one. */
  static Optional<LibraryObject> givenTo(Invocation creation) {
    return creation.arguments().stream()
        .flatMap(argument -> creation.state().object(argument, LibraryObject.class).stream())
        .filter(object -> object.type().simpleName().contains("BackOff"))
        .findFirst();
  }

  /** Reads the attributes of a back-off, or of the handler that they were copied to. */
  static BackOffs of(LibraryObject object) {
    Optional<Long> retries = number(object, RETRIES);
    return new BackOffs(
        object.attribute(ENDLESS).isPresent()
            && object.attribute(ErrorHandlerSemantics.BOUNDED).isEmpty(),
        retries,
        retries.flatMap(count -> number(object, INTERVAL).map(interval -> interval * count)));
  }

  private static Optional<Long> number(LibraryObject object, String attribute) {
    return object
        .attribute(attribute)
        .flatMap(AbstractValue::text)
        .filter(Numerals::fitsInt)
        .map(Long::parseLong);
  }

  boolean neverRetries() {
    return retries.filter(count -> count == 0).isPresent();
  }

  /** Returns what the handler does before it gives up, as the start of a sentence. */
  String describe() {
    return retries
        .map(count ->
            "The error handler tries a failed record %d times%s"
                .formatted(
                    count + 1,
                    millis
                        .map(total ->
                            total % 1000 == 0
                                ? " with %d s of back-off in all".formatted(total / 1000)
                                : " with %d ms of back-off in all".formatted(total))
                        .orElse("")))
        .orElse("The error handler retries a failed record");
  }
}
