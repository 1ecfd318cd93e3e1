package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Application;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Use;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Effect.Basis;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the filters and updates of MongoDB. A filter guards an update only if the update changes
 * what the filter tests, so that the second execution finds no document.
 *
 * <p>Source: the query and update operators of MongoDB.
 */
public final class DocumentUpdates {
  private static final Set<String> COUNTING = Set.of("$inc", "$mul", "$pop", "$bit");
  private static final Set<String> APPENDING = Set.of("$push", "$pushAll");
  private static final Set<String> SETTING = ApiTables.names("mongodb-setting-operators");
  private static final Set<String> COMPARING =
      Set.of("$ne", "$nin", "$lt", "$lte", "$gt", "$gte", "$exists", "$not", "$in", "$elemMatch");
  private static final Set<String> COMBINING = Set.of("$and", "$or", "$nor", "$expr");
  private static final Set<String> IDENTIFIERS = Set.of("_id", "id");
  private static final String OF_ENCLOSING_ENTRY = "";

  private DocumentUpdates() {}

  /** Notes an entry of a document, which may be an update, a filter or the stored object. */
  public static void entry(
      String name, AbstractValue value, Optional<Draft> nested, Draft draft, State state) {
    FieldUses uses = new FieldUses(draft);
    Optional<Use> change = changeBy(name);
    if (change.isPresent()) {
      accumulates(name, draft);
      nested
          .map(fields -> new FieldUses(fields).applications(Use.MATCHED))
          .orElse(List.of(new Application(name, FieldUses.UNKNOWN, value)))
          .forEach(field -> note(field.path(), change.get(), name, field.value(), uses));
      if (name.equals("$addToSet")) {
        nested.ifPresent(
            fields -> collects(new FieldUses(fields).of(Use.MATCHED).values(), draft, state));
      }
    } else if (COMPARING.contains(name)) {
      note(OF_ENCLOSING_ENTRY, Use.COMPARED, name, value, uses);
    } else if (COMBINING.contains(name)) {
      note(FieldUses.UNKNOWN, Use.COMPARED, name, value, uses);
    } else if (IDENTIFIERS.contains(name)) {
      draft.identity(value);
    } else {
      List<Application> tests =
          nested.map(test -> new FieldUses(test).applications(Use.COMPARED)).orElse(List.of());
      tests.forEach(test -> note(name, Use.COMPARED, test.operator(), test.value(), uses));
      if (tests.isEmpty()) {
        note(name, Use.MATCHED, FieldUses.EQUALS, value, uses);
      }
    }
  }

  /** Notes that an update adds {@code elements} to a set, which only drops equal ones. */
  public static void collects(Collection<AbstractValue> elements, Draft draft, State state) {
    elements.stream()
        .flatMap(element -> ValueOrigins.ofContent(element, state).generator().stream())
        .findFirst()
        .ifPresent(generator ->
            draft.accumulates(
                "a retry adds another element because '%s' generates its value"
                    .formatted(generator)));
  }

  private static void note(
      String field, Use use, String operator, AbstractValue value, FieldUses uses) {
    uses.select(Optional.of(field));
    uses.note(use, operator, value);
  }

  static boolean combines(String operator) {
    return COMBINING.contains(operator);
  }

  static boolean isIdentifier(String field) {
    return IDENTIFIERS.contains(field);
  }

  static Optional<Use> changeBy(String operator) {
    if (COUNTING.contains(operator)) {
      return Optional.of(Use.COUNTED);
    }
    return SETTING.contains(operator) || APPENDING.contains(operator)
        ? Optional.of(Use.SET)
        : Optional.empty();
  }

  static void accumulates(String operator, Draft draft) {
    if (COUNTING.contains(operator) || APPENDING.contains(operator)) {
      draft.accumulates("a retry applies '%s' again".formatted(operator));
    }
  }

  /** Describes the change of what a filter chooses. */
  public static WriteDescription describe(
      Draft update, Draft filter, boolean upserts, Store store, Invocation call) {
    if (update.isPartlyUnseen() || filter.isPartlyUnseen()) {
      return WriteDescription.unknown(
          update.accumulation().isPresent()
              ? Basis.UNKNOWN_CONTENT
              : update.isPartlyUnseen() ? Basis.UNKNOWN_EFFECT : Basis.SEEMS_REPEATABLE);
    }
    Optional<String> rewritten = StoredReads.writtenBack(new FieldUses(update).of(Use.SET), call);
    boolean overwrites = update.accumulation().isEmpty() && rewritten.isEmpty();
    Rematch rematch = DocumentCondition.of(update, filter, store, call.state()).rematch();
    StoreClient client = StoreClient.ofDocuments(call);
    // Only DynamoDB throws if a condition does not hold. MongoDB matches nothing.
    boolean mongo = client == StoreClient.MONGODB;
    if (upserts && mongo && rematch.fails()) {
      return insertInstead(rematch.column(), filter, call);
    } else if (overwrites
        ? rematch.isUnknown() && upserts && mongo
        : rematch.at(call).isUnknown()) {
      return WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    } else if (overwrites) {
      return overwriting(filter, upserts, call);
    }
    return update
        .accumulation()
        .map(WriteDescription::add)
        .orElseGet(() -> WriteDescription.set().rewriting(rewritten))
        .guardedBy(rematch.guard(call.site()))
        .meeting(
            client.conflict(mongo ? SecondRun.OtherKey.NONE : SecondRun.OtherKey.UNSEEN, call));
  }

  /**
   * Describes the update of the first match, if a retry may find another one: the update ends the
   * state that its filter asks for, and no key singles out the document.
   */
  public static Optional<WriteDescription> ofNextMatch(
      Draft update, Draft filter, Store store, Invocation call) {
    DocumentCondition condition = DocumentCondition.of(update, filter, store, call.state());
    List<String> fields = condition.selectingFields();
    if (filter.isPartlyUnseen()
        || filter.identity().isPresent()
        || new FieldUses(filter).of(Use.MATCHED).keySet().stream().anyMatch(IDENTIFIERS::contains)
        || fields.stream().anyMatch(field -> MongoCollections.isKey(field, call))
        || !condition.rematch().fails()
        || !condition.endsOnlyStates()) {
      return Optional.empty();
    } else if (fields.isEmpty() || filter.has(Draft.Mark.RANKED)) {
      return Optional.of(
          WriteDescription.add("a retry takes the next document that meets the filter"));
    }
    // Another field may be unique, or name a pool from which each record gets a document.
    return !condition.stampsDocument()
        ? Optional.empty()
        : Optional.of(WriteDescription.unknown(Basis.SEEMS_REPEATABLE));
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
        .or(() ->
            matched.keySet().stream().filter(IDENTIFIERS::contains).findFirst().map(matched::get))
        .map(id -> insert.under(WriteDescription.Key.named(ValueOrigins.of(id, call.state()))))
        .orElse(insert);
  }

  /** Describes the replacement of what a filter chooses by a whole document. */
  public static WriteDescription replacement(
      Draft document, Draft filter, boolean upserts, Store store, Invocation call) {
    Map<String, AbstractValue> fields = new FieldUses(document).of(Use.MATCHED);
    Rematch rematch =
        DocumentCondition.ofReplacement(document, filter, store, call.state()).rematch();
    if (upserts && !rematch.holds()) {
      return rematch.fails()
          ? insertInstead(rematch.column(), filter, call)
          : WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    return overwriting(filter, upserts, call).rewriting(StoredReads.writtenBack(fields, call));
  }

  /** The values that the filter of an upsert asks for are the key of what it creates. */
  private static WriteDescription overwriting(Draft filter, boolean upserts, Invocation call) {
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
}
