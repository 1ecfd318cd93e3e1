package dev.eoslint.analyzer.dialect.kafka.api;

import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The exceptions of kafka-clients.
 *
 * <p>Source: {@code org.apache.kafka.common.errors}; {@code TransactionManager} for what is fatal;
 * KIP-1050 for the categories since 4.1.
 */
public final class KafkaExceptions {

  private static final String PACKAGE = "org.apache.kafka.";
  private static final String ERRORS = PACKAGE + "common.errors.";

  public static final String KAFKA = PACKAGE + "common.KafkaException";
  public static final String API = ERRORS + "ApiException";
  public static final String FENCED = ERRORS + "ProducerFencedException";
  public static final String TIMEOUT = ERRORS + "TimeoutException";
  public static final String INTERRUPT = ERRORS + "InterruptException";
  public static final String RETRIABLE = ERRORS + "RetriableException";
  public static final String SERIALIZATION = ERRORS + "SerializationException";
  public static final String WAKEUP = ERRORS + "WakeupException";
  public static final String COMMIT_FAILED = PACKAGE + "clients.consumer.CommitFailedException";

  private static final String OUT_OF_ORDER = ERRORS + "OutOfOrderSequenceException";
  private static final Set<String> FATAL = ApiTables.types("fatal-exceptions");

  private static final Set<String> CATCH_ALL =
      Set.of(
          "java.lang.Throwable", "java.lang.Exception", "java.lang.RuntimeException", KAFKA, API);

  /** Returns whether a handler of {@code exception} takes calls whose answer does not come. */
  public static boolean isLate(String exception) {
    return exception.equals(TIMEOUT) || exception.equals(RETRIABLE);
  }

  /** Errors whose documentation asks to close the producer, or that tell the categories apart. */
  private static final Set<String> TELL_MORE =
      Set.of(
          ERRORS + "InvalidProducerEpochException",
          OUT_OF_ORDER,
          ERRORS + "TransactionAbortableException",
          ERRORS + "AuthenticationException",
          ERRORS + "FencedInstanceIdException",
          ERRORS + "UnsupportedForMessageFormatException");

  private KafkaExceptions() {}

  /**
   * Returns whether a handler takes whatever is left behind one of {@code ProducerFencedException},
   * and no handler before it names another error that only allows to close.
   */
  public static boolean isFallbackOfFencing(Typestate.Handler handler) {
    return CATCH_ALL.contains(handler.exception())
        && handler.earlier().contains(FENCED)
        && handler.earlier().stream()
            .noneMatch(
                other -> !other.equals(FENCED) && (isFatal(other) || TELL_MORE.contains(other)));
  }

  /** Returns whether handlers of {@code exception} catch every error of kafka-clients. */
  public static boolean isCatchAll(String exception) {
    return CATCH_ALL.contains(exception);
  }

  /** Returns whether {@code exception} is one of kafka-clients. */
  public static boolean isKafkas(String exception) {
    return exception.startsWith(PACKAGE) && exception.endsWith("Exception");
  }

  /** Returns whether a name that an import on demand could mean is one of these exceptions. */
  static boolean isKnown(String exception) {
    return isKafkas(exception) && Exceptions.superClassOf(exception).isPresent();
  }

  /** Returns the super class of an exception of kafka-clients. */
  public static Optional<String> superClassOf(String exception) {
    return Exceptions.superClassOf(exception)
        .or(() -> Optional.of(API).filter(any -> exception.startsWith(ERRORS)))
        .or(() -> Optional.of(KAFKA).filter(any -> isKafkas(exception)));
  }

  /** Returns whether a transactional producer can only be closed after {@code exception}. */
  public static boolean isFatal(String exception) {
    return FATAL.contains(exception);
  }

  /**
   * Returns whether a handler of these types is meant for fatal errors alone. Kafka's own example
   * lists {@code OutOfOrderSequenceException} with them, although it allows an abort.
   */
  public static boolean areAllFatal(List<String> exceptions) {
    return exceptions.stream().anyMatch(KafkaExceptions::isFatal)
        && exceptions.stream().allMatch(each -> isFatal(each) || each.equals(OUT_OF_ORDER));
  }
}
