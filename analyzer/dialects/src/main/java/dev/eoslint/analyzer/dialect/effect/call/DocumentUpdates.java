package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Use;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Effect.Basis;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the filters and updates of MongoDB. A filter guards an update only if the update changes
 * what the filter tests, so that the second execution finds no document.
 *
 * <p>Source: the query and update operators of MongoDB.
 */
@TextParser
public final class DocumentUpdates {
  private static final Set<String> COUNTING = Set.of("$inc", "$mul", "$pop", "$bit");
  private static final Set<String> APPENDING = Set.of("$push", "$pushAll");
  private static final Set<String> SETTING = ApiTables.names("mongodb-setting-operators");
  private static final Set<String> COMPARING =
      Set.of("$ne", "$nin", "$lt", "$lte", "$gt", "$gte", "$exists", "$not");
  private static final Map<String, Use> OPERANDS =
      Map.of("$lte", Use.INCLUDED, "$gte", Use.INCLUDED, "$ne", Use.EXCLUDED);
  private static final Set<String> COMBINING = Set.of("$and", "$or", "$nor", "$expr");
  private static final Set<String> IDENTIFIERS = Set.of("_id", "id");
  private static final String OF_ENCLOSING_ENTRY = "";
  private static final Pattern KEY = Pattern.compile("([$\\w.]++)['\"]?+\\s*+:");

  private DocumentUpdates() {}

  /** Notes an entry of a document, which may be an update, a filter or the stored object. */
  public static void entry(
      String name, AbstractValue value, Optional<Draft> nested, Draft draft, State state) {
    FieldUses uses = new FieldUses(draft);
    Optional<Use> change = changeBy(name);
    if (change.isPresent()) {
      accumulates(name, draft);
      nested
          .map(fields -> new FieldUses(fields).of(Use.MATCHED))
          .orElse(Map.of(FieldUses.UNKNOWN, value))
          .forEach((field, given) -> note(field, change.get(), given, uses));
      if (name.equals("$addToSet")) {
        nested.ifPresent(
            fields -> collects(new FieldUses(fields).of(Use.MATCHED).values(), draft, state));
      }
    } else if (COMPARING.contains(name)) {
      note(OF_ENCLOSING_ENTRY, Use.COMPARED, value, uses);
      Optional.ofNullable(OPERANDS.get(name)).ifPresent(use -> uses.note(use, value));
    } else if (COMBINING.contains(name)) {
      note(FieldUses.UNKNOWN, Use.COMPARED, value, uses);
    } else if (IDENTIFIERS.contains(name)) {
      draft.identity(value);
    } else {
      note(name, Use.MATCHED, value, uses);
      if (nested.filter(test -> !new FieldUses(test).of(Use.COMPARED).isEmpty()).isPresent()) {
        uses.note(Use.COMPARED, value);
        for (Use use : List.of(Use.INCLUDED, Use.EXCLUDED)) {
          new FieldUses(nested.get()).of(use).values().forEach(operand -> uses.note(use, operand));
        }
      }
    }
  }

  /** Notes that an update adds {@code elements} to a set, which only drops equal ones. */
  public static void collects(Collection<AbstractValue> elements, Draft draft, State state) {
    elements.stream()
        .flatMap(element -> ValueOrigins.ofContent(element, state).generator().stream())
        .findFirst()
        .ifPresent(
            generator ->
                draft.accumulates(
                    "a retry adds another element because '%s' generates its value"
                        .formatted(generator)));
  }

  /** Notes the entries of a filter or update that is written as JSON. */
  public static void text(String json, Draft draft) {
    FieldUses uses = new FieldUses(draft);
    Use use = Use.MATCHED;
    for (Matcher key = KEY.matcher(json); key.find(); ) {
      String name = key.group(1);
      accumulates(name, draft);
      if (COMPARING.contains(name)) {
        uses.note(Use.COMPARED, AbstractValue.opaque());
      } else if (name.startsWith("$")) {
        use = changeBy(name).orElse(use);
      } else {
        note(name, use, AbstractValue.opaque(), uses);
      }
    }
  }

  private static void note(String field, Use use, AbstractValue value, FieldUses uses) {
    uses.select(Optional.of(field));
    uses.note(use, value);
  }

  private static Optional<Use> changeBy(String operator) {
    if (COUNTING.contains(operator)) {
      return Optional.of(Use.COUNTED);
    }
    return SETTING.contains(operator) || APPENDING.contains(operator)
        ? Optional.of(Use.SET)
        : Optional.empty();
  }

  private static void accumulates(String operator, Draft draft) {
    if (COUNTING.contains(operator) || APPENDING.contains(operator)) {
      draft.accumulates("a retry applies '%s' again".formatted(operator));
    }
  }

  /** Describes the change of what a filter chooses. */
  public static WriteDescription describe(
      Draft update, Draft filter, boolean upserts, Invocation call) {
    if (update.isPartlyUnseen() || filter.isPartlyUnseen()) {
      return WriteDescription.unknown(
          update.accumulation().isPresent()
              ? Basis.UNKNOWN_CONTENT
              : update.isPartlyUnseen() ? Basis.UNKNOWN_EFFECT : Basis.SEEMS_REPEATABLE);
    }
    FieldUses tested = new FieldUses(filter);
    FieldUses changed = new FieldUses(update);
    Optional<String> rewritten = StoredReads.writtenBack(changed.of(Use.SET), call);
    boolean overwrites = update.accumulation().isEmpty() && rewritten.isEmpty();
    Optional<String> guard =
        guard(tested, changed.of(Use.SET), changed.of(Use.COUNTED).keySet(), call.state());
    StoreClient client = StoreClient.ofDocuments(call);
    // Only DynamoDB throws if a condition does not hold. MongoDB matches nothing.
    boolean mongo = client == StoreClient.MONGODB;
    if (upserts
        && mongo
        && guard.filter(field -> !overwrites || isCondition(field, tested)).isPresent()) {
      return insertInstead(guard.get(), filter, call);
    } else if (overwrites) {
      return overwriting(filter, upserts, call);
    }
    return guard.isEmpty() && mayGuard(tested, changed)
        ? WriteDescription.unknown(Basis.SEEMS_REPEATABLE)
        : update
            .accumulation()
            .map(WriteDescription::add)
            .orElseGet(() -> WriteDescription.set().rewriting(rewritten))
            .guardedBy(guard.map(field -> WriteDescription.conditionOn(field, call.site())))
            .meeting(
                client.conflict(mongo ? SecondRun.OtherKey.NONE : SecondRun.OtherKey.UNSEEN, call));
  }

  /** A version that the filter takes from the event can be a part of the key that is set again. */
  private static boolean isCondition(String field, FieldUses tested) {
    return tested.of(Use.COMPARED).containsKey(field)
        || tested.of(Use.MATCHED).getOrDefault(field, AbstractValue.opaque()).text().isPresent();
  }

  /** An upsert that has made its own filter false finds no document in a retry, and inserts one. */
  private static WriteDescription insertInstead(String guard, Draft filter, Invocation call) {
    Map<String, AbstractValue> matched = new FieldUses(filter).of(Use.MATCHED);
    WriteDescription insert =
        WriteDescription.of(
                WriteOperation.INSERT,
                "a retry no longer meets the condition on '%s', so the upsert inserts a second document or fails on a unique index"
                    .formatted(guard))
            .meeting(StoreClient.MONGODB.conflict(SecondRun.OtherKey.UNSEEN, call));
    return filter
        .identity()
        .or(
            () ->
                matched.keySet().stream()
                    .filter(IDENTIFIERS::contains)
                    .findFirst()
                    .map(matched::get))
        .map(id -> insert.under(WriteDescription.Key.named(ValueOrigins.of(id, call.state()))))
        .orElse(insert);
  }

  /** Describes the replacement of what a filter chooses by a whole document. */
  public static WriteDescription replacement(
      Draft document, Draft filter, boolean upserts, Invocation call) {
    Map<String, AbstractValue> fields = new FieldUses(document).of(Use.MATCHED);
    return guard(new FieldUses(filter), fields, Set.of(), call.state())
        .filter(field -> upserts && isCondition(field, new FieldUses(filter)))
        .map(field -> insertInstead(field, filter, call))
        .orElseGet(
            () ->
                overwriting(filter, upserts, call)
                    .rewriting(StoredReads.writtenBack(fields, call)));
  }

  /** The values that the filter of an upsert asks for are the key of what it creates. */
  private static WriteDescription overwriting(Draft filter, boolean upserts, Invocation call) {
    if (upserts
        && StoreClient.ofDocuments(call) == StoreClient.MONGODB
        && new FieldUses(filter).of(Use.COMPARED).containsKey(FieldUses.UNKNOWN)) {
      // A condition that is not read may be false in a retry.
      return WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    List<AbstractValue> key =
        Stream.concat(
                filter.identity().stream(), new FieldUses(filter).of(Use.MATCHED).values().stream())
            .toList();
    return upserts
        ? WriteDescription.of(WriteOperation.UPSERT)
            .under(WriteDescription.Key.named(ValueOrigins.ofAll(key, call.state())))
        : WriteDescription.set();
  }

  /**
   * Describes the removal of the first match. A filter that only asks for a state finds another one
   * in a retry.
   */
  public static WriteDescription removalOfOne(Draft filter) {
    Set<String> matched = new FieldUses(filter).of(Use.MATCHED).keySet();
    return !filter.isPartlyUnseen()
            && filter.identity().isEmpty()
            && !matched.isEmpty()
            && matched.stream().allMatch(Guess.STATUS_WORD::matches)
        ? WriteDescription.add("a retry removes another document")
        : WriteDescription.set();
  }

  /** A bound on a counter is none: {@code stock >= 1} may hold after the decrement as before. */
  static Optional<String> guard(
      FieldUses tested, Map<String, AbstractValue> set, Set<String> counted, State state) {
    Set<String> compared = tested.of(Use.COMPARED).keySet();
    Stream<String> ofValues =
        tested.of(Use.MATCHED).entrySet().stream()
            .filter(match -> !compared.contains(match.getKey()))
            .filter(
                match ->
                    counted.contains(match.getKey())
                        || Optional.ofNullable(set.get(match.getKey()))
                            .filter(after -> differs(match.getKey(), match.getValue(), after))
                            .isPresent())
            .map(Map.Entry::getKey);
    return Stream.concat(
            set.entrySet().stream()
                .filter(
                    field ->
                        compared.contains(field.getKey())
                            && !stillPasses(field.getKey(), field.getValue(), tested, state))
                .map(Map.Entry::getKey),
            ofValues)
        .filter(field -> !field.equals(FieldUses.UNKNOWN))
        .findFirst();
  }

  /** A bound from the clock belongs to a lease, which the update moves into the future. */
  private static boolean stillPasses(
      String field, AbstractValue after, FieldUses tested, State state) {
    AbstractValue bound = tested.of(Use.INCLUDED).get(field);
    AbstractValue excluded = tested.of(Use.EXCLUDED).get(field);
    return (bound != null
            && bound.text().equals(after.text())
            && !ValueOrigins.of(bound, state).changesOnRetry())
        || (excluded != null
            && excluded.text().isPresent()
            && after.text().isPresent()
            && !excluded.text().equals(after.text()));
  }

  /** An upsert often sets the key that it looks for, so unknown values differ only in a state. */
  private static boolean differs(String field, AbstractValue before, AbstractValue after) {
    boolean known = before.text().isPresent() && after.text().isPresent();
    return known ? !before.text().equals(after.text()) : IdempotencyNames.isState(field);
  }

  private static boolean mayGuard(FieldUses tested, FieldUses changed) {
    Set<String> tests = new HashSet<>(tested.of(Use.MATCHED).keySet());
    tests.addAll(tested.of(Use.COMPARED).keySet());
    tests.removeAll(IDENTIFIERS);
    return tests.contains(FieldUses.UNKNOWN)
        || (!tests.isEmpty() && changed.of(Use.SET).containsKey(FieldUses.UNKNOWN));
  }
}
