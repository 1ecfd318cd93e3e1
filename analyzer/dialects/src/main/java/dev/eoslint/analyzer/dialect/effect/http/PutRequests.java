package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.idempotency.BodyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes a PUT. HTTP calls it idempotent, but servers also take it for commands, so only one
 * that stores a resource under its id is known to leave the same state.
 *
 * @param names what the code calls the request
 */
record PutRequests(Draft draft, Invocation request, List<String> names) {

  WriteDescription describe() {
    RequestPath path = new RequestPath(draft, request.state());
    WriteDescription stores = stores(path);
    if (stores.rewritten().isPresent() || path.origins().changesOnRetry()) {
      return stores;
    }
    boolean command = namesAction(path) || carriesAmount(path);
    if (!command && path.endsInResource()) {
      return stores;
    }
    List<IdempotencyKey> keys = draft.keys(request);
    if (keys.stream().anyMatch(key -> key.origins().flaw().isEmpty())) {
      return WriteDescription.add("a retry applies the PUT again").carrying(keys);
    }
    return command
        ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE)
        : stores.basedOn(Basis.SEEMS_REPEATABLE);
  }

  /** Returns the description of an upsert whose key is the path. */
  private WriteDescription stores(RequestPath path) {
    WriteDescription.Key key =
        new WriteDescription.Key(
            path.origins(), "a retry sends the PUT to a different URL because of '%s'"::formatted);
    return WriteDescription.of(WriteOperation.UPSERT)
        .under(key)
        .rewriting(StoredReads.writtenBack(path.place(), draft.body().stream().toList(), request))
        .carrying(draft.keys(request));
  }

  private boolean namesAction(RequestPath path) {
    return Stream.concat(names.stream(), path.fixedSegments()).anyMatch(HttpRequests::namesCommand);
  }

  private boolean carriesAmount(RequestPath path) {
    Stream<String> fields =
        Stream.concat(
                draft.body().stream(),
                draft.parameterNames().flatMap(name -> draft.parameter(name).stream()))
            .flatMap(body -> BodyKey.in(body, PutRequests::isAmount, request.state()).stream())
            .map(BodyKey::name);
    return Stream.of(path.parameterNames(), draft.parameterNames(), fields)
        .flatMap(Function.identity())
        .anyMatch(PutRequests::isAmount);
  }

  private static boolean isAmount(String name) {
    return Words.of(name).stream().anyMatch(Guess.AMOUNT_WORD::matches);
  }
}
