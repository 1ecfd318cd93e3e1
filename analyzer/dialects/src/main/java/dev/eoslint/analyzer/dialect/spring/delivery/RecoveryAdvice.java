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
  private static final KafkaVersion COMMITTING_CONSTRUCTOR = new KafkaVersion(2, 5, 3);
  private static final String COMMITS = ", so the container's transaction commits.";
  private static final String SETTERS =
      "Call setKafkaTemplate() and setCommitRecovered(true) on the processor.";

  private static final String PROCESSOR_BEAN =
      """
      @Bean
      AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<?, ?> kafka) {
        return new DefaultAfterRollbackProcessor<>(
            new DeadLetterPublishingRecoverer(kafka), new FixedBackOff(5_000, 12), kafka, true);
      }""";
  private static final String PROCESSOR_ON_FACTORY =
      """
      <factory>.setAfterRollbackProcessor(new DefaultAfterRollbackProcessor<>(
          new DeadLetterPublishingRecoverer(<template>), new FixedBackOff(5_000, 12),
          <template>, true));""";
  private static final String HANDLER_BEAN =
      """
      @Bean
      DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> kafka) {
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

  /** Returns the fix for a container that has only the default handling. */
  Explanation addHandler() {
    return deadLetters(configuredByBoot ? "Declare" : "Give the container factory", "");
  }

  /** Returns the fix for a processor that does not commit the offset of a recovered record. */
  String commitRecovered() {
    return isBefore(COMMITTING_CONSTRUCTOR)
        ? SETTERS
        : "Pass the transactional template and true: new DefaultAfterRollbackProcessor<>(recoverer, backOff, template, true).";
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
          action + (configuredByBoot ? ", and declare" : ", and give the container factory"), "");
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
      return deadLetters(action + " the retry topics with", "");
    }
    Optional<Delivery.ErrorHandler> handler = handlers.described();
    return deadLetters(
        action
            + (handler.filter(Delivery.ErrorHandler::afterRollback).isPresent()
                ? " the processor with"
                : " the error handler with"),
        handler.filter(RecoveryAdvice::keepsRecord).isPresent()
            ? " Keep your recoverer, and send any failure event from it."
            : "");
  }

  /** Returns a fix that ends {@code action} with the handler that fits this container. */
  private Explanation deadLetters(String action, String caveat) {
    String fix =
        "%s %s that has a back-off and a DeadLetterPublishingRecoverer."
            .formatted(action, handlerName());
    if (transactional) {
      return isBefore(COMMITTING_CONSTRUCTOR)
          ? Explanation.ofFix(fix + " " + SETTERS)
          : Explanation.ofFix(fix + caveat)
              .withCode(configuredByBoot ? PROCESSOR_BEAN : PROCESSOR_ON_FACTORY);
    }
    return isBefore(DEFAULT_ERROR_HANDLER)
        ? Explanation.ofFix("Upgrade Spring Kafka to 2.8 or later. " + fix)
        : Explanation.ofFix(fix + caveat)
            .withCode(configuredByBoot ? HANDLER_BEAN : HANDLER_ON_FACTORY);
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
