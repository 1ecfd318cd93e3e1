package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Need;
import dev.eoslint.analyzer.rule.SettingsEntry;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Suggests how a document or key-value store can recognize a retry without a transaction.
 *
 * <p>Source: {@code verification/store-proofs} runs the code on MongoDB.
 */
record NoSqlFixes(EventKey key, Effect write) {
  static final String OF_GUARDED_UPSERT =
      " Keep the condition out of an upsert: create the document with setOnInsert first.";

  /**
   * Returns the fix for a new object. The id of one that expires may be a secret, such as a
   * one-time code, and must stay random.
   */
  SuggestedFix forDocument() {
    if (call().filter(FixContext.Call::expires).isPresent()) {
      return SuggestedFix.of(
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
      return SuggestedFix.of(goal);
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
    return SuggestedFix.choose(
        List.of(CandidateFix.inJava(text, key.withRecord(write, code), List.of(byString))), goal);
  }

  SuggestedFix forUpdate() {
    // A document has a maximum size, which a list of all ids would reach.
    String bounded =
        "Push the %s id in the same write, with a condition that it is not there yet, and a $slice that keeps more ids than a retry can repeat, such as -1000."
            .formatted(key.subject());
    String call = write.call();
    if (call.contains("Mongo")
        && (call.endsWith(".updateFirst") || call.endsWith(".updateMulti"))) {
      String code =
          """
          String %3$s = %1$s;
          %2$s.addCriteria(Criteria.where("processedEvents").ne(%3$s));
          <update>.push("processedEvents").slice(-1000).each(%3$s);
          """
              .formatted(
                  key.at(write),
                  call().flatMap(FixContext.Call::argument).orElse("<query>"),
                  variable());
      return SuggestedFix.choose(
          List.of(CandidateFix.inJava(bounded, key.withRecord(write, code), List.of())), bounded);
    }
    return SuggestedFix.of(
        call.contains("Mongo") && !call.contains("insert")
            ? boundedInWords(bounded) + OF_GUARDED_UPSERT
            : "Store the %s id in the same write, as the document id or with a condition that it is not there yet. %s"
                .formatted(key.subject(), key.choice(write)));
  }

  /**
   * Returns the advice with the suffix that code would show: one record may change a document
   * twice.
   */
  private String boundedInWords(String single) {
    return key.partOf(write)
        .map(part ->
            "Push the %s id, with a suffix for each %s, in the same write unless it is there, and $slice to more ids than a retry can repeat."
                .formatted(key.subject(), part))
        .orElse(single);
  }

  /**
   * Returns the fix for a counter or a list, which has no code: the arguments of a script go
   * through the template's serializer, and its keys must share a slot of a cluster.
   */
  SuggestedFix forEntry() {
    return SuggestedFix.of(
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
