package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Declarations;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.receiver.KeyReceivers;
import dev.eoslint.analyzer.receiver.KeyedRequest;
import dev.eoslint.analyzer.receiver.Reception;
import java.util.List;
import java.util.Optional;

/**
 * Takes the key from a request whose receiver is in the repository and does not read its header.
 *
 * @param sender the application under analysis
 */
public record IgnoredKeys(KeyReceivers receivers, ApplicationModule sender)
    implements LibrarySemantics {

  /** A key, and the endpoint that does not name it. */
  private record Unnamed(IdempotencyKey key, String header, Reception reception) {}

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }

  /** Returns {@code write}, with its keys judged by what the receiver of the request does. */
  static WriteDescription considered(WriteDescription write, Draft draft, Invocation request) {
    if (write.idempotencyKeys().isEmpty() || draft.has(Draft.Mark.KEY_OUTSIDE_HEADERS)) {
      return write;
    }
    return request.engine().semantics(IgnoredKeys.class).stream()
        .findFirst()
        .map(keys -> keys.judged(write, draft, request))
        .orElse(write);
  }

  private WriteDescription judged(WriteDescription write, Draft draft, Invocation request) {
    Judgement bare = WriteJudge.judge(write.withKeys(List.of()));
    boolean adds = bare.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT;
    if (draft.verb().isEmpty() || !(adds || write.basis() == Basis.UNKNOWN_CODE)) {
      return write;
    }
    List<IdempotencyKey> usable =
        write.idempotencyKeys().stream().filter(key -> key.origins().flaw().isEmpty()).toList();
    List<Unnamed> unnamed =
        usable.stream().flatMap(key -> unnamed(key, draft, request).stream()).toList();
    if (unnamed.isEmpty()) {
      return write;
    } else if (unnamed.size() < usable.size()) {
      // The request stands or falls with its other keys.
      return write.withKeys(
          usable.stream()
              .filter(key -> unnamed.stream().noneMatch(each -> each.key().equals(key)))
              .toList());
    }
    Unnamed first = unnamed.get(0);
    String verb = draft.verb().orElseThrow();
    // Without any key, a PUT that names an action or a request that sets a state gets no warning.
    boolean mayBeHarmless =
        write.basis() == Basis.SEEMS_REPEATABLE
            || (verb.equals("PUT") && write.operation() == WriteOperation.ADD);
    if (!mayBeHarmless && unnamed.stream().allMatch(each -> each.reception().doubt().isEmpty())) {
      return ignored(first, verb).guardedBy(write.guards());
    }
    return adds ? unconfirmed(first, usable).guardedBy(write.guards()) : write;
  }

  /** Returns the endpoint that does not name a key, unless the settings say that it is honored. */
  private Optional<Unnamed> unnamed(IdempotencyKey key, Draft draft, Invocation request) {
    return key.header()
        .filter(header -> !IdempotencyNames.isPrecondition(header))
        .filter(header -> !Declarations.at(request).isKey(header))
        .flatMap(header ->
            receivers
                .notNamingKeyOf(
                    new KeyedRequest(
                        sender,
                        request.site().file(),
                        draft.verb().orElseThrow(),
                        baseOf(draft, request),
                        draft.url().map(RequestPath::template).orElse(""),
                        header))
                .map(reception -> new Unnamed(key, header, reception)));
  }

  /**
   * Returns the address of the client. If it is only a path or is missing, a bean may add to it.
   */
  private static String baseOf(Draft draft, Invocation request) {
    String own = draft.base().map(RequestPath::template).orElse("");
    if (own.contains("://") || own.startsWith("{") || own.startsWith("$")) {
      return own;
    }
    String client = draft.call().orElseGet(() -> EffectReporter.callOf(request)).split("\\.", 2)[0];
    return BeanAddress.of(client, request.frame().type()).map(base -> base + "/" + own).orElse(own);
  }

  private static WriteDescription ignored(Unnamed unnamed, String verb) {
    Reception reception = unnamed.reception();
    return WriteDescription.add(
            "a retry repeats the %s to '%s', %s never reads the header '%s'"
                .formatted(
                    verb,
                    reception.endpoint(),
                    reception.mentioned() ? "which" : "whose application",
                    unnamed.header()))
        .basedOn(Basis.IGNORED_KEY)
        .guardedBy(
            List.of(
                new IdempotencyEvidence(
                    reception.site(),
                    "'%s' gets the request and ignores the header '%s'"
                        .formatted(reception.endpoint(), unnamed.header()),
                    false)));
  }

  /** Returns a request whose keys still spare it a finding, but give no grounds for a pass. */
  private static WriteDescription unconfirmed(Unnamed unnamed, List<IdempotencyKey> keys) {
    Reception reception = unnamed.reception();
    String lapse =
        reception.mentioned()
            ? "its endpoint '%s' is not seen to read the header '%s'"
                .formatted(reception.endpoint(), unnamed.header())
            : "the application of its endpoint '%s' does not name the header '%s'"
                .formatted(reception.endpoint(), unnamed.header());
    return WriteDescription.add(lapse + reception.doubt().map(doubt -> ", but " + doubt).orElse(""))
        .basedOn(Basis.UNCONFIRMED_KEY)
        .carrying(keys.stream().map(key -> key.agreedIf(false)).toList());
  }
}
