package dev.eoslint.analyzer.knowledge.names;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A guess at what a name in the analyzed project means. Its question, pattern and examples are the
 * row of {@code guesses.txt} with its {@link #id}.
 */
public enum Guess {
  // Calls whose code is not seen
  READING_METHOD,
  QUERY_METHOD,
  COMPUTING_METHOD,
  CONVERTING_METHOD,
  CONFIGURING_METHOD,
  INHERITED_SETTER,
  CONTAINER_METHOD,
  CONTAINER_WRITE,
  ROW_SAVING_METHOD,
  REQUEST_FILLING_METHOD,
  INSTRUMENTATION_TYPE,
  LOGGER_TYPE,
  COUNTING_METHOD,
  STREAM_ENDING_CALL,
  COMPUTING_TYPE,
  BUILDER_FACTORY,
  BUILDER_TYPE,
  VALIDATING_METHOD,
  FILE_STORING_METHOD,
  PARSING_METHOD,
  ASYNC_SEND_METHOD,
  KAFKA_NAME,
  ASYNC_METHOD,
  MESSAGE_FILLING_METHOD,
  MESSAGE_PART_METHOD,
  CLIENT_WITH_BUILDER,
  INSPECTING_METHOD,
  DATA_SUPERTYPE,
  FOLLOWED_CLIENT_TYPE,
  DOCUMENTING_ANNOTATION,
  UNLISTED_READ,
  UNLISTED_READ_AND_WRITE,
  UNLISTED_LIFE_CYCLE,
  UNLISTED_SETTER,
  POSTING_SDK_METHOD,
  BOOKKEEPING_METHOD,

  // The verbs of operations
  ASKING_VERB,
  ADDING_VERB,
  CHANGING_VERB,
  OVERWRITING_VERB,
  ONLY_ONCE_WORD,
  WORD_BEFORE_VERB,
  WORD_BETWEEN_VERBS,
  UPDATING_VERB,
  STATUS_WORD,
  STATE_SETTING_CALL,
  HARMLESS_VERB,
  IN_MEMORY_VERB,

  // Collaborators without source in a Kafka transaction
  SYSTEM_WORD,
  DATABASE_WORD,
  BUSINESS_WORD,
  INSTRUMENT_WORD,
  IN_MEMORY_WORD,
  KAFKA_WORD,
  RELAY_WORD,
  CALLBACK_WORD,
  COMMAND_METHOD,
  RUNNING_METHOD,
  OWN_SEND_METHOD,
  RELAY_SEND_METHOD,
  SELF_SENDING_METHOD,
  EXECUTING_METHOD,
  SETTING_METHOD,
  SUMMING_METHOD,
  CREATING_METHOD,
  COLLECTION_FILLING_METHOD,
  EXISTENCE_CHECK,
  LOCAL_WRITER,
  REMOTE_CLIENT_TYPE,
  PAYLOAD_GETTER,

  // Idempotency keys and duplicate checks
  DUPLICATE_LOOKUP,
  CLAIMING_METHOD,
  CLAIMING_VERB,
  EVENT_ID,
  VALUE_WRAPPER,
  IDEMPOTENCY_NAME,
  KEY_HEADER,
  TRACING_HEADER,
  KEY_FIELD,
  KEY_IN_BODY,
  KEY_IN_CODE,
  KEY_METHOD,
  INBOX_NAME,
  INBOX_STORE,
  LOOKUP_BY_IDS,
  OFFSET_TABLE,
  PROGRESS_FIELD,
  PROGRESS_COLUMN,
  VERSION_IN_CONDITION,
  LOCKING_FIELD,
  LOCKING_COLUMN,
  STATUS_CONDITION,
  SOFT_DELETE,
  KEY_COLUMN,
  KEY_ATTRIBUTE,
  GENERATING_CALL,
  DELETING_METHOD,
  SCALAR_RESULT_METHOD,
  ENTITY_SAVING_METHOD,
  TOPIC_COLUMN,
  OUTBOX_TYPE,
  UNDO_SCRIPT,
  UNDO_FOLDER,
  LIQUIBASE_FOLDER,

  // HTTP and SOAP requests
  GENERATED_API_TYPE,
  SOAP_PORT_TYPE,
  CLIENT_SETUP_METHOD,
  QUERY_PATH_WORD,
  TRANSPORT_METHOD,
  URL_PARAMETER,
  LOGIN_METHOD,
  QUERY_BODY_TYPE,

  // Exceptions and their handlers
  BAD_RECORD_EXCEPTION,
  DUPLICATE_EXCEPTION,
  REFUSAL_EXCEPTION,
  UNREACHABLE_EXCEPTION,
  FALLBACK_EXCEPTION,
  FAILURE_PARAMETER,
  DEFERRED_RESULT_TYPE,
  REPOSITORY_CALL,
  REMOTE_CALL,
  LOCAL_SETTER_CALL,
  FAILURE_PASSING_METHOD,
  LOGGER_IN_HANDLER,
  STATUS_CONSTANT,
  ALERTING_CALL,
  CLEANUP_CALL,
  BULK_FAILURE_REACTION,
  STOPPING_METHOD,
  STOPPING_OR_REWINDING_METHOD,

  // Side work, whose loss has a lower severity
  ALERT_WORD,
  CACHE_WORD,
  LIVE_VIEW_WORD,
  TELEMETRY_WORD,
  HISTORY_WORD,
  STATISTICS_WORD,
  MESSAGE_WORD,
  TROUBLE_WORD,
  DEAD_LETTER_TOPIC,
  SIDE_TOPIC,
  DELIVERY_RECORD,
  MAIL_PIPELINE,
  NOTIFYING_TASK,

  // Senders whose callers rely on the send
  BROKER_LISTENER_TYPE,
  SETTLING_METHOD,
  STORE_VARIABLE,
  CALLER_SAVING_METHOD,
  QUERY_ENDPOINT,

  // Handlers that a library without source calls
  CONSUMER_LIBRARY_TYPE,
  HANDLER_IMPORT,
  CONSUMING_NAME,
  ASSISTING_NAME,
  HANDLER_SUFFIX,
  HANDLER_SUBJECT,
  OTHER_TRANSPORT,
  RECORD_ENVELOPE,
  CALLBACK_PARAMETER,
  HANDLING_METHOD,
  HANDLING_OVERRIDE,
  LIFE_CYCLE_CALLBACK,
  ACKNOWLEDGMENT_TYPE,
  ACKNOWLEDGMENT_PARAMETER,
  TEMPLATE_METHOD,
  TASK_ACCESSOR,
  TASK_BASE_TYPE,
  TASK_HOOK,

  // Threads, waits and objects in memory
  AWAITABLE_TYPE,
  WAITING_METHOD,
  NON_WAITING_METHOD,
  LOCKING_METHOD,
  LOCKING_ANNOTATION,
  EXECUTOR_TYPE,
  POOL_TYPE,
  FUNCTION_SUPERTYPE,
  TRANSACTION_TYPE,
  DEFERRING_METHOD,
  LISTENER_REGISTRATION,
  PLAIN_SETTER,
  ACCUMULATING_METHOD,
  STATIC_METHOD,
  MAP_TYPE,
  CACHE_TYPE,
  LOGGER_FIELD_TYPE,
  PROPERTY_GETTER,
  CHANGING_GETTER,
  TIMEOUT_ARGUMENT,
  TYPE_VARIABLE,
  FILTER_GETTER,

  // Configuration, connectors and environments
  PROPERTIES_LOADER,
  KAFKA_SETTINGS,
  KAFKA_CONFIGURATION,
  FOREIGN_ERROR_HANDLER,
  TRANSACTIONAL_ID,
  GROUP_PROPERTY,
  SINK_CONNECTOR,
  SOURCE_CONNECTOR,
  INPUT_RELEASING_CALL,
  SCRATCH_FILE,
  DEVELOPMENT_WORD,
  DEPLOYABLE_PROFILE_WORD,
  DEVELOPMENT_CLUSTER_WORD,
  EXAMPLE_MODULE_WORD,
  LOCAL_COMPOSE_FILE,
  TEST_SCRIPT,
  EXAMPLE_FOLDER,
  LOAD_GENERATOR;

  private static final Map<Guess, NameRow> ROWS = NameRow.read("guesses.txt", Guess.class);

  /** Returns the name of its row, such as {@code reading-method}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the question that a match answers with yes. */
  public String question() {
    return row().field("question");
  }

  /** Returns whether the guess holds for {@code name}. */
  public boolean matches(String name) {
    return row().matches(name);
  }

  /** Returns whether it holds for one of the {@link Words} of {@code name}. */
  public boolean occursIn(String name) {
    return Words.of(name).stream().anyMatch(this::matches);
  }

  /** Returns whether it holds for the last of the {@link Words} of {@code name}. */
  public boolean ends(String name) {
    List<String> words = Words.of(name);
    return !words.isEmpty() && matches(words.get(words.size() - 1));
  }

  /** Returns the words of a row that lists them, and none for a regular expression. */
  public List<String> words() {
    return row().words();
  }

  NameRow row() {
    return Objects.requireNonNull(ROWS.get(this));
  }
}
