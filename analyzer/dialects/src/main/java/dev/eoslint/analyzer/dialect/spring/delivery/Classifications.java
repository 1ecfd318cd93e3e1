package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.LibraryParts;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The exceptions that an error handler retries. It gives up the others at once, whatever its
 * back-off.
 *
 * <p>Source: {@code ExceptionClassifier} and {@code FailedRecordProcessor}.
 */
final class Classifications {
  /** The attributes of a handler that start with this end in the name of an exception. */
  private static final String RETRIES = "retries on ";

  private static final String DEFAULT_FALSE = "retries nothing by default";

  /** Attribute of a handler: the last call that keeps an exception from being retried. */
  private static final String RESTRICTION = "restriction";

  private static final Set<String> OUTAGES =
      Set.of("Exception", "RuntimeException", "DataAccessException", "RestClientException");

  private Classifications() {}

  static void observe(Invocation call) {
    boolean retries = call.method().equals("addRetryableExceptions");
    boolean changesDefault = call.method().equals("defaultFalse");
    if (!retries && !changesDefault && !call.method().startsWith("addNotRetryableException")) {
      return;
    }
    Execution at = Execution.of(call);
    AbstractValue handler =
        LibraryParts.orWhole(call.receiver().orElseGet(AbstractValue::opaque), call.state());
    AbstractValue answer = AbstractValue.known(String.valueOf(retries), call.site());
    if (!retries) {
      at.setAttribute(handler, RESTRICTION, answer);
    }
    if (changesDefault) {
      at.setAttribute(handler, DEFAULT_FALSE, answer);
    } else {
      call.arguments().stream()
          .flatMap(type -> type.text().stream())
          .forEach(type -> at.setAttribute(handler, RETRIES + type, answer));
    }
  }

  /** Returns what {@code handler} retries, unless that is every exception. */
  static Optional<Handling.Classifier> of(LibraryObject handler) {
    Optional<AbstractValue> restriction = handler.attribute(RESTRICTION);
    if (restriction.isEmpty() || handler.creation().isEmpty()) {
      return Optional.empty();
    }
    Site creation = handler.creation().get();
    Site site =
        restriction.get().asValue() instanceof Value.Known known
            ? known.origins().get(0)
            : creation;
    Map<String, Boolean> retried = new TreeMap<>();
    handler
        .attributes()
        .forEach((name, answer) -> {
          if (name.startsWith(RETRIES)) {
            retried.put(name.substring(RETRIES.length()), answer.isKnown(true));
          }
        });
    return Optional.of(
        new Handling.Classifier(
            site,
            retried,
            handler.attribute(DEFAULT_FALSE).isEmpty(),
            handler
                .attribute(ErrorHandlerSemantics.ONLY_LOGS)
                .map(any -> new Handling.Drop(site, creation, SpringWording.NOT_RETRIED))));
  }

  /**
   * Returns whether {@code handler} skips a record at the first failure of a database or service.
   */
  static boolean dropsOutage(LibraryObject handler) {
    return of(handler).filter(classifier -> classifier.drop().isPresent()).stream()
        .flatMap(classifier -> classifier.retried().entrySet().stream())
        .filter(entry -> !entry.getValue())
        .map(Map.Entry::getKey)
        .anyMatch(name -> OUTAGES.contains(Words.afterLastDot(name)));
  }
}
