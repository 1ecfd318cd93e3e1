package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.effect.origin.CallerValues;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a library model knows of a call. {@link WriteJudge} decides from it alone what a retry does.
 *
 * @param harm what a retry does if the call adds something, or if nothing identifies what it
 *     creates
 * @param keys the unique keys of what it creates, any of which stops a copy
 * @param rewritten names a value that it computes from what an earlier read of the same place has
 *     returned
 * @param idempotencyKeys the keys that the receiver gets
 * @param guards what else stops a retry: a condition that the write falsifies, or an earlier delete
 * @param basis what the description rests on, or what it lacks
 * @param secondRun what it returns or throws when it runs again
 */
public record WriteDescription(
    WriteOperation operation,
    String harm,
    List<Key> keys,
    Optional<String> rewritten,
    List<IdempotencyKey> idempotencyKeys,
    List<IdempotencyEvidence> guards,
    Basis basis,
    SecondRun secondRun) {

  /**
   * A unique key.
   *
   * @param harm says what a retry does under another value, given the name of its generator
   */
  public record Key(ValueOrigins origins, UnaryOperator<String> harm) {
    /** Returns the name or id of something in a store without SQL. */
    public static Key named(ValueOrigins origins) {
      return new Key(
          origins, "a retry stores a second one because '%s' generates its name"::formatted);
    }

    /**
     * Returns a key that a schema or a statement declares, and whose value is the same in a retry.
     */
    public static Key stable() {
      return named(ValueOrigins.of(Origin.RECORD));
    }
  }

  public static WriteDescription of(WriteOperation operation) {
    return of(operation, "");
  }

  public static WriteDescription of(WriteOperation operation, String harm) {
    return new WriteDescription(
        operation,
        harm,
        List.of(),
        Optional.empty(),
        List.of(),
        List.of(),
        Basis.CODE,
        SecondRun.UNNOTICED);
  }

  public static WriteDescription read() {
    return of(WriteOperation.READ);
  }

  /** Returns a call that only its name or URL shows to be a query. */
  public static WriteDescription apparentRead() {
    return read().basedOn(Basis.SEEMS_REPEATABLE);
  }

  public static WriteDescription set() {
    return of(WriteOperation.SET);
  }

  public static WriteDescription add(String harm) {
    return of(WriteOperation.ADD, harm);
  }

  public static WriteDescription unknown(Basis basis) {
    return of(WriteOperation.UNKNOWN).basedOn(basis);
  }

  /**
   * Rebuilds a description from the result of judging one, such as a plain insert for {@code
   * ADDS_OR_FAILS}. The original keys and guards are not restored. This serves callers that have
   * kept only the result: a reactive write, for example, is judged where its {@code Mono} is built,
   * but runs where that is subscribed to.
   */
  public static WriteDescription like(Repetition repetition, String harm, Basis basis) {
    WriteDescription plain =
        switch (repetition) {
          case READS_ONLY -> read();
          case SAME_END_STATE -> set();
          case ADDS_ANOTHER_EFFECT -> add(harm);
          case ADDS_OR_FAILS ->
              basis == Basis.CODE
                  ? of(WriteOperation.INSERT).under(Key.stable())
                  : of(WriteOperation.INSERT);
          case UNDECIDED -> unknown(basis);
        };
    return plain.basedOn(basis);
  }

  public WriteDescription under(Key key) {
    return new WriteDescription(
        operation,
        harm,
        plus(keys, List.of(key)),
        rewritten,
        idempotencyKeys,
        guards,
        basis,
        secondRun);
  }

  /** Returns the same write, in which a key that the caller gives counts as one from the record. */
  public WriteDescription keyedBy(CallerValues given, Site call) {
    ValueOrigins again = ValueOrigins.of(Origin.RECORD);
    return new WriteDescription(
        operation,
        harm,
        keys.stream()
            .map(key ->
                isOpen(key.origins()) && given.areKeyOf(call) ? new Key(again, key.harm()) : key)
            .toList(),
        rewritten,
        idempotencyKeys.stream()
            .map(key ->
                isOpen(key.origins()) && given.areValueOf(key.site())
                    ? new IdempotencyKey(
                        key.holder(), again, key.site(), key.kind(), key.agreed(), key.header())
                    : key)
            .toList(),
        guards,
        overwritesUnderOpenKey(given, call) ? Basis.GIVEN_KEY : basis,
        secondRun);
  }

  private boolean overwritesUnderOpenKey(CallerValues given, Site call) {
    return operation == WriteOperation.UPSERT
        && basis == Basis.CODE
        && rewritten.isEmpty()
        && !keys.isEmpty()
        && keys.stream().allMatch(key -> isOpen(key.origins()))
        && !given.areKeyOf(call);
  }

  private static boolean isOpen(ValueOrigins key) {
    return key.isUntraced() && !key.changesOnRetry();
  }

  public WriteDescription rewriting(Optional<String> value) {
    return new WriteDescription(
        operation,
        harm,
        keys,
        rewritten.or(() -> value),
        idempotencyKeys,
        guards,
        basis,
        secondRun);
  }

  public WriteDescription carrying(Collection<IdempotencyKey> more) {
    return new WriteDescription(
        operation, harm, keys, rewritten, plus(idempotencyKeys, more), guards, basis, secondRun);
  }

  /** Returns the same write with other idempotency keys. */
  public WriteDescription withKeys(List<IdempotencyKey> others) {
    return new WriteDescription(operation, harm, keys, rewritten, others, guards, basis, secondRun);
  }

  public WriteDescription guardedBy(List<IdempotencyEvidence> more) {
    return new WriteDescription(
        operation, harm, keys, rewritten, idempotencyKeys, plus(guards, more), basis, secondRun);
  }

  public WriteDescription guardedBy(Optional<IdempotencyEvidence> guard) {
    return guardedBy(guard.stream().toList());
  }

  public WriteDescription basedOn(Basis other) {
    return new WriteDescription(
        operation, harm, keys, rewritten, idempotencyKeys, guards, other, secondRun);
  }

  public WriteDescription answering(SecondRun.Answer answer) {
    return with(new SecondRun(answer, secondRun.conflict()));
  }

  public WriteDescription meeting(SecondRun.Conflict conflict) {
    return with(new SecondRun(secondRun.answer(), Optional.of(conflict)));
  }

  private WriteDescription with(SecondRun other) {
    return new WriteDescription(
        operation, harm, keys, rewritten, idempotencyKeys, guards, basis, other);
  }

  /** Returns the guard of a write that falsifies its own condition on {@code field}. */
  public static IdempotencyEvidence conditionOn(String field, Site site) {
    return new IdempotencyEvidence(
            site,
            "the condition on '%s'".formatted(field),
            true,
            IdempotencyEvidence.Kind.COLUMN_CONDITION)
        .giving(PassGrounds.OfCall.OWN_CONDITION);
  }

  private static <T> List<T> plus(List<T> some, Collection<T> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().toList();
  }
}
