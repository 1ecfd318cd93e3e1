package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Cure;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Need;
import dev.eoslint.analyzer.rule.Advice;
import dev.eoslint.analyzer.rule.SettingsEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Advises how a document or key-value store can recognize a retry without a transaction.
 *
 * <p>Source: {@code verification/store-proofs} runs the code on MongoDB.
 */
record NoSqlAdvice(EventKey key, Effect write) {
  static final String OF_GUARDED_UPSERT =
      " Keep the condition out of an upsert: create the document with setOnInsert first.";

  /**
   * Returns the advice for a new object. The id of one that expires may be a secret, such as a
   * one-time code, and must stay random.
   */
  Advice forDocument() {
    if (call().filter(FixContext.Call::expires).isPresent()) {
      return Advice.of(
              "The second entry expires by itself, so declare the call under 'effects' in .eoslint.yml if it does no harm until then.")
          .showing(SettingsEntry.snippetOf(write));
    }
    String text =
        "Store it under the %s id, and only create it if it is absent.".formatted(key.subject());
    String method = Words.afterLastDot(write.call());
    String goal = text + " " + key.choice(write);
    Optional<String> repository = call().flatMap(FixContext.Call::receiver);
    if (repository.isEmpty()
        || write.declarableType().isEmpty()
        || !Set.of("save", "insert").contains(method)) {
      return Advice.of(goal);
    }
    String code =
        """
        String %5$s = %1$s;
        if (!%2$s.existsById(%5$s)) {
          %2$s.%3$s(<%4$s with this id>);
        }
        """
            .formatted(
                key.at(write),
                repository.get(),
                method,
                call().flatMap(FixContext.Call::argument).orElse("the object"),
                variable());
    Need byString =
        Precondition.REPOSITORY_FINDS_BY_STRING.is(call().orElseThrow().findsByString());
    return Advice.choose(
        List.of(Cure.inJava(text, key.withRecord(write, code), List.of(byString))), goal);
  }

  Advice forUpdate() {
    String text =
        "Store the %s id in the same write, as the document id or with a condition that it is not there yet."
            .formatted(key.subject());
    String call = write.call();
    if (call.contains("Mongo")
        && (call.endsWith(".updateFirst") || call.endsWith(".updateMulti"))) {
      String code =
          """
          String %3$s = %1$s;
          %2$s.addCriteria(Criteria.where("processedEvents").ne(%3$s));
          <update>.push("processedEvents", %3$s);
          """
              .formatted(
                  key.at(write),
                  call().flatMap(FixContext.Call::argument).orElse("<query>"),
                  variable());
      return Advice.choose(
          List.of(Cure.inJava(text, key.withRecord(write, code), List.of())), text);
    }
    return Advice.of(
        text
            + (call.contains("Mongo") && !call.contains("insert")
                ? OF_GUARDED_UPSERT
                : " " + key.choice(write)));
  }

  /**
   * Returns the advice for a counter or a list, which has no code: the arguments of a script go
   * through the template's serializer, and its keys must share a slot of a cluster.
   */
  Advice forEntry() {
    return Advice.of(
        "Check the %s id, store it and make the change in one atomic operation, such as a Redis Lua script with string arguments. %s"
            .formatted(key.subject(), key.choice(write)));
  }

  private String variable() {
    return new CallVariables(key, write).name("deduplicationId");
  }

  private Optional<FixContext.Call> call() {
    return key.callOf(write);
  }
}
