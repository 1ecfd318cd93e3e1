package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.List;

/**
 * The fix for each kind of effect. Each keeps the effect before the offset commit, since an effect
 * after the commit is lost in a crash, and has the receiving system reject the duplicate.
 */
enum EffectFixes {
  /** For code that only runs for a consumed record. */
  FOR_RECORD(
      "event",
      "Use an id that is unique per event, or topic-partition-offset; the record key usually is not unique."),
  /** For a listener with retry topics. */
  FOR_COPIED_RECORD(
      "event",
      "Use a unique id from the event itself: its offset changes on a retry topic, and the record key usually is not unique."),
  /** For code that can run without a record, as in a REST endpoint or a scheduled job. */
  FOR_OPERATION(
      "operation",
      "Use an id that is unique per operation and the same in each retry, such as a business key or an id from the caller.");

  private static final String OF_GUARDED_UPSERT =
      " In MongoDB, keep any condition beside the key out of an upsert: first create the document with setOnInsert, then update it under the condition.";

  private static final String OF_REJECTED_INSERT =
      "Look the row up by that key and insert it only if it is missing, or use an upsert. Keep any Kafka send outside that check. Skip the writes that commit together with the insert too, and make all others safe to repeat, since a retry now reaches them.";

  private static final String OF_IGNORED_KEY =
      "Have the endpoint read the header, store the key in the same transaction as its change, and skip a known key. A repeat is already safe if the endpoint recognizes it in another way, such as by an id in the body.";
  private static final String KEEP_SENDING =
      " Keep any Kafka send outside that check; if it reports an outcome, store that with the id and send it again.";

  private final String subject;
  private final String choiceOfId;

  EffectFixes(String subject, String choiceOfId) {
    this.subject = subject;
    this.choiceOfId = choiceOfId;
  }

  /** Returns the fixes that are possible for every caller of an effect in a transaction. */
  static EffectFixes at(Site effect, TransactionScope transaction, KafkaApplication application) {
    return at(
        effect,
        !transaction.offsetCommits().isEmpty()
            || transaction.kind() == TransactionScope.Kind.LISTENER_CONTAINER,
        application);
  }

  static EffectFixes at(Site effect, boolean commitsOffsets, KafkaApplication application) {
    List<Flow.Kind> callers =
        application.flows().stream()
            .filter(
                flow ->
                    flow.effects().stream().anyMatch(each -> each.effect().site().equals(effect)))
            .map(flow -> flow.origin().kind())
            .toList();
    boolean consumes = !callers.isEmpty() || commitsOffsets;
    return consumes && !callers.contains(Flow.Kind.PRODUCER)
        ? forRecord(effect, application)
        : FOR_OPERATION;
  }

  static EffectFixes forRecord(Site effect, KafkaApplication application) {
    return application.flows().stream()
            .filter(flow -> flow.review().retries().copiesRecord())
            .flatMap(flow -> flow.review().code().stream())
            .anyMatch(code -> code.contains(effect))
        ? FOR_COPIED_RECORD
        : FOR_RECORD;
  }

  String of(Effect effect) {
    if (effect.basis() == Effect.Basis.IGNORED_KEY) {
      return OF_IGNORED_KEY;
    }
    String id = "the " + subject + " id";
    // Under the id alone, all but one of the writes or requests of an event would be dropped.
    String choice =
        " If one %s %s several, give each its own suffix, such as the item or recipient. "
                .formatted(subject, effect.kind().domain().remembers() ? "saves" : "makes")
            + choiceOfId;
    // The caller of a library has no hand on the request that it builds.
    if (effect.kind().isRequest() && effect.site().library().isPresent()) {
      return "Pass an idempotency key if the library takes one. Otherwise store %s after the call and skip known ids, which makes duplicates rare."
              .formatted(id)
          + choice
          + KEEP_SENDING;
    }
    return switch (effect.kind()) {
      case HTTP ->
          "Send an idempotency key, which the server must honor: %s."
                  .formatted(header(effect.call()))
              + choice;
      case REMOTE_CALL ->
          "Pass %s in the request field or metadata that the service deduplicates on.".formatted(id)
              + choice;
      case PAYMENT -> "Pass %s as the provider's idempotency key.".formatted(id) + choice;
      case ENTITY ->
          "Store %s in a column with a unique constraint, and save only if no row has it yet. If rows get deleted or several writes belong together, keep the ids in a table of their own, in the same database transaction."
                  .formatted(id)
              + choice
              + KEEP_SENDING;
      case DOCUMENT ->
          "Store it under %s, so that a retry overwrites it; if other code changes it later, only create it if it is absent."
                  .formatted(id)
              + choice;
      case SEARCH, OBJECT ->
          "Store it under %s, so that a retry overwrites it.".formatted(id) + choice;
      case SQL ->
          "In one transaction of the database (a Kafka transaction does not count), insert %s into a table with a unique key, and write only if the id is new. The count of ON CONFLICT DO NOTHING or INSERT IGNORE shows that; the count of an upsert does not."
                  .formatted(id)
              + choice
              + KEEP_SENDING;
      case NOSQL ->
          "Store %s in the same write, as the document id or with a condition that it is not there yet."
                  .formatted(id)
              + forMongo(effect)
              + choice
              + KEEP_SENDING;
      case KEY_VALUE_STORE ->
          "Check %s, store it and make the change in one atomic operation, such as a Redis Lua script."
                  .formatted(id)
              + choice
              + KEEP_SENDING;
      case MESSAGE ->
          "Set the broker's deduplication id to %s, or put it into the message and have the receiver deduplicate on it."
                  .formatted(id)
              + choice;
      case WORKFLOW ->
          "Start it under %s, and have the engine reject a duplicate.".formatted(id) + choice;
      case FILE -> "Write one file per %s id instead of appending.".formatted(subject) + choice;
      case MAIL, NOTIFICATION, PROCESS ->
          "Pass an idempotency key if the receiver supports one. Otherwise store %s after the call and skip known ids, which makes duplicates rare."
                  .formatted(id)
              + choice
              + KEEP_SENDING;
    };
  }

  /** Returns the fix for an effect whose duplicate check does not stop every retry. */
  String besideCheck(Effect effect) {
    return switch (effect.kind()) {
      case MAIL, NOTIFICATION, PROCESS ->
          "Pass an idempotency key if the receiver supports one. Otherwise make this the last call before the record is stored as processed, which makes duplicates rare.";
      default -> of(effect);
    };
  }

  static String ofRejectedInsert(Effect insert) {
    return OF_REJECTED_INSERT + (insert.kind() == EffectKind.NOSQL ? forMongo(insert) : "");
  }

  private static String forMongo(Effect write) {
    return write.call().contains("Mongo") ? OF_GUARDED_UPSERT : "";
  }

  String ofPlainInsert() {
    return "Key the row by a unique %s id and insert it with ON CONFLICT DO NOTHING or MERGE (in MySQL, ON DUPLICATE KEY UPDATE). If a row combines several %ss, keep their ids in a table of their own, in the same database transaction, and leave out the known ones."
        .formatted(subject, subject);
  }

  String ofUnknownCall() {
    return "Pass an 'idempotencyKey' that the receiver deduplicates on, another one for each call. If it takes none, store the id after the call and skip known ids, which makes duplicates rare. "
        + choiceOfId;
  }

  private String header(String call) {
    String arguments = "(\"Idempotency-Key\", %sId)".formatted(subject);
    // Apache's HttpClient shares its name with that of the JDK, but its requests have no header().
    if (call.equals("HttpClient.execute")) {
      return "setHeader" + arguments + " on the request";
    }
    return switch (call.substring(0, Math.max(0, call.indexOf('.')))) {
      case "RestTemplate", "RestOperations" -> "headers.set" + arguments + " in an HttpEntity";
      case "RestClient", "WebClient", "HttpClient", "OkHttpClient" ->
          "header" + arguments + " on the request";
      case "HttpURLConnection" -> "setRequestProperty" + arguments;
      default -> "an 'Idempotency-Key' header with the %s id".formatted(subject);
    };
  }
}
