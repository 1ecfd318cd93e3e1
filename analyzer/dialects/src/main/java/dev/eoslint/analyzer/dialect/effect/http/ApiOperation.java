package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import java.util.Optional;

/**
 * An operation of an HTTP API, as its specification or the code generated from it describes it.
 *
 * @param verb the HTTP method
 * @param path the path, with its variables in braces
 * @param keyHeader the header by which the server recognizes a repetition, if it has one
 * @param keyField the field of the body that does the same
 */
record ApiOperation(
    String verb, String path, Optional<KeyHeader> keyHeader, Optional<KeyField> keyField) {

  /** A header, and the position of the argument that fills it; negative if that is not known. */
  record KeyHeader(String name, int argument) {}

  /** A field, and the position of the body among the arguments. */
  record KeyField(String name, int argument) {}

  /** Returns the request that {@code call} makes. */
  Draft request(Invocation call) {
    Draft draft = Draft.empty();
    draft.verb(CallObjects.constant(verb));
    draft.url(CallObjects.constant(path));
    keyHeader.ifPresent(key ->
        draft.header(
            CallObjects.constant(key.name()), call.argumentOrOpaque(key.argument()), call.site()));
    CallObjects objects = new CallObjects(call);
    for (AbstractValue argument : call.arguments()) {
      if (objects.mapOf(argument).isPresent()) {
        objects.addHeaders(argument, draft);
      }
      if (RequestKeys.inBody(argument, call).isPresent()) {
        draft.body(argument);
      }
    }
    keyField
        .filter(any -> draft.body().isEmpty())
        .ifPresent(key ->
            new RequestKeys(draft)
                .key(
                    "the field '%s'".formatted(key.name()),
                    BuiltBodies.isBuiltInView(key.argument(), call)
                        ? new AbstractValue.Null()
                        : AbstractValue.opaque(),
                    call.site()));
    // The application can also give the key to the ApiClient, as a default header.
    if (!draft.hasKey() && draft.body().isEmpty()) {
      draft.mark(Draft.Mark.UNKNOWN_HEADERS);
    }
    return draft;
  }
}
