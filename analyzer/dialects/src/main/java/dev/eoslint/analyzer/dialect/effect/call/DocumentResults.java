package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.program.WriteDetails.Answer;
import dev.eoslint.analyzer.dialect.effect.call.FieldUses.Use;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Says what the result of a write to MongoDB tells a retry, and answers the accessors of that
 * result.
 *
 * <p>Source: the runs of {@code verification/store-proofs}.
 */
public record DocumentResults() implements LibrarySemantics {

  private static final String RESULT = "com.mongodb.client.result.UpdateResult";
  private static final String ACKNOWLEDGED = "wasAcknowledged";

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(RESULT);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return call.receiverAs(LibraryObject.class)
        .filter(any -> call.typeName().equals(RESULT))
        .map(result -> result.attributes().getOrDefault(call.method(), AbstractValue.opaque()));
  }

  /** Returns the value of a write: {@code claim} itself, or an object whose accessors give it. */
  static AbstractValue wrap(
      Map<String, Answer> answers, AbstractValue claim, AbstractValue plain, Invocation write) {
    if (answers.containsKey(WriteDetails.RESULT)) {
      return claim;
    }
    Map<String, AbstractValue> accessors = new TreeMap<>();
    answers.forEach((name, answer) -> accessors.put(name, answer.tellsRetry() ? claim : plain));
    return write.newObject(RESULT, accessors);
  }

  public static Map<String, Answer> ofDeletion() {
    return Map.of("getDeletedCount", Answer.FIRST_TIME, ACKNOWLEDGED, Answer.SAME);
  }

  /** Returns the answers of an update. One that stores a new value each time always modifies. */
  public static Map<String, Answer> ofUpdate(
      Draft update, Draft filter, boolean upserts, Store store, Invocation call) {
    if (update.isPartlyUnseen()
        || filter.isPartlyUnseen()
        || StoreClient.ofDocuments(call) != StoreClient.MONGODB) {
      return Map.of(WriteDetails.RESULT, Answer.UNKNOWN);
    }
    FieldUses changed = new FieldUses(update);
    Rematch rematch = DocumentCondition.of(update, filter, store, call.state()).rematch().at(call);
    boolean conditional = rematch.fails();
    boolean keepsMatching = rematch.holds();
    Answer matched =
        upserts
            ? Answer.UNKNOWN
            : conditional ? Answer.FIRST_TIME : keepsMatching ? Answer.SAME : Answer.UNKNOWN;
    if (call.method().startsWith("find")) {
      return Map.of(
          WriteDetails.RESULT,
          matched == Answer.FIRST_TIME ? Answer.OBJECT_THE_FIRST_TIME : Answer.UNKNOWN);
    }
    Map<String, Answer> answers =
        new HashMap<>(Map.of(ACKNOWLEDGED, Answer.SAME, "getMatchedCount", matched));
    if (!upserts
        && (conditional
            || (update.accumulation().isEmpty()
                && changed.of(Use.SET).values().stream()
                    .allMatch(value -> isSameAgain(value, call))))) {
      answers.put("getModifiedCount", Answer.FIRST_TIME);
    } else if (!upserts && keepsMatching && update.accumulation().isPresent()) {
      answers.put("getModifiedCount", Answer.SAME);
    }
    if (upserts && !conditional) {
      answers.put("getUpsertedId", Answer.OBJECT_THE_FIRST_TIME);
    }
    return answers;
  }

  private static boolean isSameAgain(AbstractValue value, Invocation call) {
    ValueOrigins origins = ValueOrigins.of(value, call.state());
    return StoredConstants.of(value, call.state()).isPresent()
        || value.text().isPresent()
        || (origins.isOfRecord() && !origins.changesOnRetry());
  }

  /** Returns the fields that an update changes, each with its value if that is a constant. */
  public static Map<String, Optional<String>> columnsOf(Draft update, State state) {
    FieldUses changed = new FieldUses(update);
    Map<String, Optional<String>> columns = new TreeMap<>();
    changed
        .of(Use.SET)
        .forEach((field, value) ->
            columns.put(
                field,
                update.accumulation().isEmpty()
                    ? StoredConstants.of(value, state)
                    : Optional.empty()));
    changed.of(Use.COUNTED).keySet().forEach(field -> columns.put(field, Optional.empty()));
    return update.isPartlyUnseen() || columns.containsKey(FieldUses.UNKNOWN) ? Map.of() : columns;
  }
}
