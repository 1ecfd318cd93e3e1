package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import java.util.Optional;

/**
 * Says how one listener container can keep its failed records.
 *
 * @param version the release of Spring Kafka; an unknown one is taken to be recent
 * @param configuredByBoot whether Spring Boot gives handler beans to the container's factory
 */
record RecoveryAdvice(
    Optional<KafkaVersion> version, boolean transactional, boolean configuredByBoot) {
  private static final KafkaVersion DEFAULT_ERROR_HANDLER = new KafkaVersion(2, 8, 0);

  /** Since this release, a processor gives its recoverer the consumer for every exception. */
  private static final KafkaVersion RECOVERER_GETS_CONSUMER = new KafkaVersion(2, 9, 0);

  private static final KafkaVersion LOWER_CASE_SUFFIX = new KafkaVersion(3, 3, 0);
  private static final String COMMITS = ", so the container's transaction commits.";

  /**
   * A recoverer that commits the dead letter and the offset together. {@code commitRecovered} does
   * that too, but makes the container skip its poll if it cannot begin a transaction.
   */
  private static final String RECOVERER =
      """
      var deadLetters = %s;
      ConsumerAwareRecordRecoverer recoverer = (failed, consumer, cause) ->
          <template>.executeInTransaction(tx -> {
            deadLetters.accept(failed, consumer, cause);
            var partition = new TopicPartition(failed.topic(), failed.partition());
            var offsets = Map.of(partition, new OffsetAndMetadata(failed.offset() + 1));
            tx.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            return null;
          });
      """;

  private static final String NEW_RECOVERER = "new DeadLetterPublishingRecoverer(<template>)";

  /** Stands for a recoverer that exists, since that may send to other topics than a new one. */
  private static final String OWN_RECOVERER = "<your recoverer>";

  private static final String PROCESSOR =
      "new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(5_000, 12))";
  private static final String PROCESSOR_BEAN =
      """
      @Bean AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<?, ?> kafka) {
      %s  return %s;
      }""";
  private static final String HANDLER_BEAN =
      """
      @Bean DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> kafka) {
        return new DefaultErrorHandler(
            new DeadLetterPublishingRecoverer(kafka), new FixedBackOff(5_000, 12));
      }""";
  private static final String HANDLER_ON_FACTORY =
      """
      <factory>.setCommonErrorHandler(new DefaultErrorHandler(
          new DeadLetterPublishingRecoverer(<template>), new FixedBackOff(5_000, 12)));""";

  /** Returns the words for a listener whose container has these handlers. */
  Wording wording(ErrorHandlers.Found handlers) {
    return SpringWording.LISTENER
        .with(
            Mistake.SWALLOWED_FAILURE,
            rethrow("Rethrow the exception without acknowledging", handlers, /* abort= */ false)
                .withWhy(
                    "The container moves on to the next record, whether or not this one was acknowledged."))
        .with(
            Mistake.SWALLOWED_FAILURE_IN_TRANSACTION,
            rethrow("Rethrow the exception", handlers, /* abort= */ true)
                .withMessage("Listener swallows a failure" + COMMITS))
        .with(
            Mistake.HANDLED_FAILURE_IN_TRANSACTION,
            replace("Replace", handlers)
                .withMessage("Error handler takes the failed record" + COMMITS))
        .with(
            Mistake.RETRY_TOPIC_IN_TRANSACTION,
            replace("Replace", handlers)
                .withMessage("A retry topic takes the failed record" + COMMITS))
        .with(Mistake.DROPPED_RECORD, replace("Replace", handlers));
  }

  /** Returns the fix for a container that leaves some or all failures to the default handling. */
  Explanation addHandler(boolean hasRecoverer) {
    return deadLetters(configuredByBoot ? "Declare" : "Give the container factory", hasRecoverer);
  }

  /** Returns the fix for a processor that does not commit the offset of a recovered record. */
  Explanation commitRecovered() {
    String caveat = " With commitRecovered instead, an outage of the brokers can skip records.";
    return isBefore(RECOVERER_GETS_CONSUMER)
        ? Explanation.ofFix(
            "Upgrade Spring Kafka to 2.9 or later, and let the recoverer send the offset in the dead letter's transaction."
                + caveat)
        : Explanation.ofFix(
                "Let the recoverer send the offset in the dead letter's transaction." + caveat)
            .withCode(RECOVERER.formatted(OWN_RECOVERER).strip());
  }

  /**
   * Returns the fix for a swallowed failure. It also covers the handler that then gets the
   * exception, which would otherwise be the next finding.
   *
   * @param abort whether the failure has to roll back the listener's sends
   */
  private Explanation rethrow(String action, ErrorHandlers.Found handlers, boolean abort) {
    if (!handlers.any()) {
      return deadLetters(
          action + (configuredByBoot ? ", and declare" : ", and give the container factory"),
          /* hasRecoverer= */ false);
    }
    return handlers
            .described()
            .filter(it -> !keepsRecord(it) || (abort && !it.afterRollback()))
            .isPresent()
        ? replace(action + ", and replace", handlers)
        : Explanation.ofFix(action + ", so that the container's error handling gets it.");
  }

  static boolean keepsRecord(Delivery.ErrorHandler handler) {
    return handler.means() == FailureHandler.RECOVERER
        || handler.means() == FailureHandler.RETRY_TOPIC;
  }

  private Explanation replace(String action, ErrorHandlers.Found handlers) {
    if (handlers.usesRetryTopics()) {
      return deadLetters(action + " the retry topics with", /* hasRecoverer= */ false);
    }
    Optional<Delivery.ErrorHandler> handler = handlers.described();
    return deadLetters(
        action
            + (handler.filter(Delivery.ErrorHandler::afterRollback).isPresent()
                ? " the processor with"
                : " the error handler with"),
        handler.filter(RecoveryAdvice::keepsRecord).isPresent());
  }

  /** Returns a fix that ends {@code action} with the handler that fits this container. */
  private Explanation deadLetters(String action, boolean hasRecoverer) {
    String caveat = hasRecoverer ? " Keep your recoverer, and send any failure event from it." : "";
    String fix =
        "%s %s that has a back-off and a DeadLetterPublishingRecoverer."
            .formatted(action, handlerName());
    if (transactional) {
      return Explanation.ofFix(fix + caveat)
          .withCode(
              hasRecoverer ? processorCode(OWN_RECOVERER) : needs() + processorCode(NEW_RECOVERER));
    }
    return isBefore(DEFAULT_ERROR_HANDLER)
        ? Explanation.ofFix("Upgrade Spring Kafka to 2.8 or later. " + fix)
        : Explanation.ofFix(fix + caveat)
            .withCode(needs() + (configuredByBoot ? HANDLER_BEAN : HANDLER_ON_FACTORY));
  }

  /**
   * Returns the comment on what a new recoverer needs, since it fails without a word at startup.
   */
  private String needs() {
    return "// Needs: a topic named as the input plus \"%s\", and serializers for the consumed types\n"
        .formatted(isBefore(LOWER_CASE_SUFFIX) ? ".DLT" : "-dlt");
  }

  private String processorCode(String deadLetters) {
    String recoverer =
        (isBefore(RECOVERER_GETS_CONSUMER)
                ? "ConsumerRecordRecoverer recoverer = %s;\n"
                : RECOVERER)
            .formatted(deadLetters);
    return configuredByBoot
        ? PROCESSOR_BEAN.formatted(recoverer.replace("<template>", "kafka").indent(2), PROCESSOR)
        : "%s<factory>.setAfterRollbackProcessor(\n    %s);".formatted(recoverer, PROCESSOR);
  }

  private String handlerName() {
    if (!configuredByBoot) {
      return transactional ? "a DefaultAfterRollbackProcessor" : "a DefaultErrorHandler";
    }
    // Boot ignores a processor with other type arguments.
    return transactional
        ? "a DefaultAfterRollbackProcessor<Object, Object> bean"
        : "a DefaultErrorHandler bean";
  }

  private boolean isBefore(KafkaVersion release) {
    return version.filter(known -> known.compareTo(release) < 0).isPresent();
  }
}
