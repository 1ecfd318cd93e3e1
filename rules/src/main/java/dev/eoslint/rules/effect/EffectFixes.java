package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;

/**
 * The fix for each kind of effect. Each keeps the effect before the offset commit, since an effect
 * after the commit is lost in a crash, and has the receiving system reject the duplicate.
 */
final class EffectFixes {

  private static final String EVENT_ID =
      " Use an id that is unique per event, or topic-partition-offset; the record key usually is"
          + " not unique.";
  private static final String KEEP_SENDING = " Keep any Kafka send outside that check.";

  private EffectFixes() {}

  static boolean takesKey(EffectKind kind) {
    return kind == EffectKind.HTTP || kind == EffectKind.REMOTE_CALL || kind == EffectKind.PAYMENT;
  }

  static String of(Effect effect) {
    return switch (effect.kind()) {
      case HTTP ->
          "Send a key that the server deduplicates on: %s.".formatted(header(effect.call()))
              + EVENT_ID;
      case REMOTE_CALL ->
          "Pass the event id in the request field or metadata that the service deduplicates on."
              + EVENT_ID;
      case PAYMENT -> "Pass the event id as the provider's idempotency key." + EVENT_ID;
      case ENTITY ->
          "Set the entity's @Id to the event id instead of generating it, so that save or merge"
              + " overwrites the same row."
              + EVENT_ID;
      case DOCUMENT, SEARCH, OBJECT ->
          "Store it under the event id, so that a retry overwrites it." + EVENT_ID;
      case SQL ->
          "In one database transaction, insert the event id into a table with a unique key, and"
              + " write only if the id is new."
              + EVENT_ID
              + KEEP_SENDING;
      case NOSQL ->
          "Store the event id in the same write, as the document id or with a condition that it is"
              + " not there yet."
              + EVENT_ID
              + KEEP_SENDING;
      case KEY_VALUE_STORE ->
          "Check the event id, store it and make the change in one atomic operation, such as a"
              + " Redis Lua script."
              + EVENT_ID
              + KEEP_SENDING;
      case MESSAGE ->
          "Set the broker's deduplication id to the event id, or have the receiver deduplicate on"
              + " it."
              + EVENT_ID;
      case WORKFLOW ->
          "Start it under the event id, and have the engine reject a duplicate." + EVENT_ID;
      case FILE -> "Write one file per event id instead of appending." + EVENT_ID;
      case MAIL, NOTIFICATION, PROCESS ->
          "Pass an idempotency key if the receiver supports one. Otherwise store the event id after"
              + " the call and skip known ids, which makes duplicates rare."
              + EVENT_ID
              + KEEP_SENDING;
    };
  }

  private static String header(String call) {
    return switch (call.substring(0, Math.max(0, call.indexOf('.')))) {
      case "RestTemplate", "RestOperations" ->
          "headers.set(\"Idempotency-Key\", eventId) in an HttpEntity";
      case "RestClient", "WebClient", "HttpClient", "OkHttpClient" ->
          "header(\"Idempotency-Key\", eventId) on the request";
      case "HttpURLConnection" -> "setRequestProperty(\"Idempotency-Key\", eventId)";
      default -> "an 'Idempotency-Key' header with the event id";
    };
  }
}
