package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.rule.Advice;
import dev.eoslint.analyzer.rule.Remedy;
import dev.eoslint.analyzer.rule.SettingsEntry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Advises how a document or key-value store can recognize a retry without a transaction.
 *
 * <p>Source: {@code verification/store-proofs} runs the code on MongoDB and Redis.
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
          .showing(Optional.of(SettingsEntry.snippetOf(write)));
    }
    String text =
        "Store it under the %s id, and only create it if it is absent.".formatted(key.subject());
    String method = write.call().substring(write.call().lastIndexOf('.') + 1);
    return call()
        .flatMap(FixContext.Call::receiver)
        .filter(
            any -> write.declarableType().isPresent() && Set.of("save", "insert").contains(method))
        .map(
            repository ->
                Advice.of(text)
                    .showing(
                        Optional.of(
                            Remedy.Snippet.java(
                                """
            String id = %1$s;
            if (!%2$s.existsById(id)) {
              %2$s.%3$s(<%4$s with this id>);
            }
            """
                                    .formatted(
                                        key.at(write),
                                        repository,
                                        method,
                                        call()
                                            .flatMap(FixContext.Call::argument)
                                            .orElse("the object"))))))
        .orElseGet(() -> Advice.of(text + " " + key.choice(write)));
  }

  Advice forUpdate() {
    String text =
        "Store the %s id in the same write, as the document id or with a condition that it is not there yet."
            .formatted(key.subject());
    String call = write.call();
    if (call.contains("Mongo")
        && (call.endsWith(".updateFirst") || call.endsWith(".updateMulti"))) {
      return Advice.of(text)
          .showing(
              Optional.of(
                  Remedy.Snippet.java(
                      """
          String id = %s;
          %s.addCriteria(Criteria.where("processedEvents").ne(id));
          <update>.push("processedEvents", id);
          """
                          .formatted(
                              key.at(write),
                              call().flatMap(FixContext.Call::argument).orElse("<query>")))));
    }
    return Advice.of(
        text
            + (call.contains("Mongo") && !call.contains("insert")
                ? OF_GUARDED_UPSERT
                : " " + key.choice(write)));
  }

  Advice forEntry() {
    String text =
        "Check the %s id, store it and make the change in one atomic operation, such as a Redis Lua script."
            .formatted(key.subject());
    return Optional.ofNullable(
            Map.of(
                    "ValueOperations.increment",
                    "INCRBY",
                    "ValueOperations.decrement",
                    "DECRBY",
                    "ListOperations.rightPush",
                    "RPUSH",
                    "ListOperations.leftPush",
                    "LPUSH")
                .get(write.call()))
        .map(
            command ->
                Advice.of(text)
                    .showing(
                        Optional.of(
                            Remedy.Snippet.java(
                                """
            String once = "if redis.call('SETNX', KEYS[2], 1) == 1 then redis.call('%s', KEYS[1], ARGV[1]) end";
            %s.execute(RedisScript.of(once), List.of(<key>, %s), <value>);
            """
                                    .formatted(
                                        command,
                                        call()
                                            .flatMap(FixContext.Call::receiver)
                                            .orElse("<template>"),
                                        key.at(write))))))
        .orElseGet(() -> Advice.of(text + " " + key.choice(write)));
  }

  private Optional<FixContext.Call> call() {
    return key.callOf(write);
  }
}
