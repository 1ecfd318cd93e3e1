package dev.eoslint.oracle.generator;

import dev.eoslint.oracle.program.Event;
import dev.eoslint.oracle.program.Sink;

/** What becomes of the failure of a listener: handlers, dead letters and retry topics. */
final class ErrorHandling {

  private static final String TEMPLATE = "KafkaTemplate<String, String> kafka";
  private static final String PROCESSOR = "AfterRollbackProcessor<Object, Object> afterRollback";
  private static final String LOGGING = "(record, e) -> log.error(\"Skipped {}\", record.key(), e)";
  private static final String ENDLESS = "new FixedBackOff(1000L, FixedBackOff.UNLIMITED_ATTEMPTS)";

  private final boolean batch;
  private final Draft draft;
  private final Dice dice;
  private final String style;

  ErrorHandling(Draft draft, boolean batch) {
    this.batch = batch;
    this.draft = draft;
    this.dice = draft.dice;
    if (dice.chance(35)) {
      this.style = "default";
    } else if (!batch && !draft.transactional && dice.chance(25)) {
      this.style = dice.pick("retry-topics");
    } else {
      this.style =
          dice.pick(
              "back-off",
              "stopping-handler",
              "listener-error-handler",
              "dead-letter-recoverer",
              "dead-letter-recoverer",
              "dead-letter-in-recoverer",
              "dead-letter-in-catch");
    }
  }

  /** Says whether Spring sends the payload of a failed record on. */
  boolean republishes() {
    return style.equals("retry-topics") || style.equals("dead-letter-recoverer");
  }

  /** Returns the work on a record, with the listener's own handler if it has one. */
  Code around(Code work, Scope scope) {
    if (!style.equals("dead-letter-in-catch")) {
      return work;
    }
    Sink.Kind kind = draft.transactional ? Sink.Kind.TRANSACTIONAL_TOPIC : Sink.Kind.TOPIC;
    String topic = draft.sink(Event.DEAD_LETTERS, kind, scope.only(Sink.Share.FAILED));
    scope.owner().inject("KafkaTemplate<String, String>", "kafka");
    return Wrappers.caught(work, deadLetter(topic, draft.input.id, draft.input.text) + ";")
        .withChecked(false);
  }

  /** Adds the beans and methods of the handling, and returns the annotations of the listener. */
  String configure(ClassDraft listener) {
    String attribute = "";
    String retries = "";
    switch (style) {
      case "back-off" -> skipping();
      case "stopping-handler" ->
          handler(
              "",
              dice.slipOr(style, "logging-handler").equals(style)
                  ? "return new CommonContainerStoppingErrorHandler();"
                  : "return new CommonLoggingErrorHandler();");
      case "listener-error-handler" -> {
        attribute = ", errorHandler = \"listenerErrors\"";
        bean(
            "KafkaListenerErrorHandler listenerErrors()",
            "return (message, e) -> {\nlog.error(\"Failed\", e);\n"
                + (dice.slips("listener-error-handler-returns") ? "return null;" : "throw e;")
                + "\n};");
      }
      case "dead-letter-recoverer" ->
          recovering(
              "DeadLetterPublishingRecoverer recoverer = new DeadLetterPublishingRecoverer(kafka);\n"
                  + (dice.slips("dead-letter-failure-ignored")
                      ? "recoverer.setFailIfSendResultIsError(false);"
                      : ""));
      case "dead-letter-in-recoverer" ->
          recovering(
              "ConsumerRecordRecoverer recoverer = (record, e) -> "
                  + deadLetter(
                      Event.DEAD_LETTERS,
                      "String.valueOf(record.key())",
                      "String.valueOf(record.value())")
                  + ";");
      case "retry-topics" -> retries = retryTopics(listener);
      default -> {}
    }
    return retries + "\n@KafkaListener(topics = \"" + Event.TOPIC + "\"" + attribute + ")";
  }

  private String deadLetter(String topic, String key, String value) {
    String send = "kafka.send(\"" + topic + "\", " + key + ", " + value + ")";
    return dice.slips("dead-letter-not-awaited") ? send : send + ".join()";
  }

  /** Adds a handler that skips a record when it gives up. */
  private void skipping() {
    String recoverer = dice.maybe(50, "logging-recoverer") ? LOGGING + ", " : "";
    String fatal = dice.maybe(40, "invalid-not-retried") ? "IllegalArgumentException.class" : "";
    String backOff = backOff();
    switch (dice.slip("no-retries", "outage-not-retried")) {
      case "no-retries" -> backOff = "new FixedBackOff(0L, 0)";
      case "outage-not-retried" ->
          fatal =
              "DataAccessException.class, RestClientException.class, org.springframework.kafka.KafkaException.class";
      default -> {}
    }
    boolean afterRollback = isAfterRollback(backOff);
    bean(
        afterRollback ? PROCESSOR + "()" : "CommonErrorHandler errorHandler()",
        Code.of(
                "var handler = new $($$);\n$\nreturn handler;",
                afterRollback
                    ? "DefaultAfterRollbackProcessor<Object, Object>"
                    : "DefaultErrorHandler",
                recoverer,
                backOff,
                fatal.isEmpty() ? "" : "handler.addNotRetryableExceptions(" + fatal + ");")
            .text());
  }

  /**
   * An error handler runs inside the container's transaction, which then commits. It retries a
   * batch there too, so without a limit it would never leave a transaction that has failed.
   */
  private boolean isAfterRollback(String backOff) {
    return draft.transactional
        && ((batch && backOff.equals(ENDLESS)) || !dice.slips("recovered-inside-transaction"));
  }

  /** Adds a handler that gives a record to a {@code recoverer} when it gives up. */
  private void recovering(String declaration) {
    String backOff = dice.maybe(25, "no-retries") ? "new FixedBackOff(0L, 0)" : backOff();
    if (isAfterRollback(backOff)) {
      bean(
          PROCESSOR + "(" + TEMPLATE + ")",
          Code.of(
                  "$\nreturn new DefaultAfterRollbackProcessor<>(recoverer, $, kafka, true);",
                  declaration,
                  backOff)
              .text());
    } else {
      handler(
          TEMPLATE, declaration + "\nreturn new DefaultErrorHandler(recoverer, " + backOff + ");");
    }
  }

  private String backOff() {
    return switch (dice.pick("fixed-back-off", "exponential-back-off", "endless-back-off")) {
      case "fixed-back-off" -> "new FixedBackOff(1000L, 2)";
      case "exponential-back-off" -> "new ExponentialBackOffWithMaxRetries(2)";
      default -> ENDLESS;
    };
  }

  private String retryTopics(ClassDraft listener) {
    String attributes =
        switch (dice.slip("single-attempt-without-dlt", "outage-excluded-without-dlt")) {
          case "single-attempt-without-dlt" -> "attempts = \"1\", dltStrategy = DltStrategy.NO_DLT";
          case "outage-excluded-without-dlt" ->
              "include = IllegalArgumentException.class, dltStrategy = DltStrategy.NO_DLT";
          default -> "attempts = \"3\"";
        };
    if (!attributes.contains("NO_DLT")) {
      listener.method(
          Code.of(
              "@DltHandler\npublic void onDeadLetter($) {\nlog.error(\"Gave up on {}\", $);\n}",
              draft.input.parameter(),
              draft.input.id));
    }
    return "@RetryableTopic(" + attributes + ")";
  }

  private void handler(String parameters, String body) {
    bean("CommonErrorHandler errorHandler(" + parameters + ")", body);
  }

  private void bean(String signature, String body) {
    draft
        .newClass("KafkaConfig", "@Configuration")
        .method(Code.of("@Bean\npublic $ {\n$\n}", signature, body));
  }
}
