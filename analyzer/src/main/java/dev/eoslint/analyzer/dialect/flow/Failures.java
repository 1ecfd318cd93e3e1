package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.checker.program.Exceptions;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What the simple name of a caught exception says about the failure. */
final class Failures {

  private static final Set<String> ANY = Set.of("Throwable", "Exception", "RuntimeException");

  private static final Pattern OUTAGE =
      Pattern.compile(
          "(IO|UncheckedIO|SQL|DataAccess|Persistence|Kafka|Retriable|Execution|Completion|Timeout"
              + "|RestClient|ResourceAccess|HttpServerError|HttpStatusCode|WebClient|WebClientResponse"
              + "|Feign|Mail|Messaging|Mongo|Jedis|Redis|Sdk|SdkClient|AmazonService|Connect|StatusRuntime)Exception");

  private static final Pattern OF_SEND =
      Pattern.compile("(Kafka|Retriable|Execution|Completion|Timeout|Messaging)Exception");

  private static final Pattern BAD_RECORD =
      Pattern.compile(
          ".*(Json|Jackson|Pars|Format|(?<!Pid)Mapping|Validation|Deserializ|InvalidProtocolBuffer).*");

  private static final Pattern DUPLICATE =
      Pattern.compile(
          ".*(Duplicate|DataIntegrity|ConstraintViolation|EntityExists|AlreadyExists|AlreadyProcessed).*");

  private Failures() {}

  static boolean isAny(String exception) {
    return ANY.contains(exception);
  }

  /** Returns whether a system that is down causes it, so that good records fail with it. */
  static boolean isOutage(String exception) {
    return isAny(exception) || OUTAGE.matcher(exception).matches();
  }

  static boolean isOfSend(String exception) {
    return isAny(exception) || OF_SEND.matcher(exception).matches();
  }

  /** Returns whether the record itself causes it, so that no retry would help. */
  static boolean isOfBadRecord(String exception) {
    return BAD_RECORD.matcher(exception).matches() || isOfDuplicate(exception);
  }

  /** Returns the caught exceptions that say that a record is not acceptable. */
  static List<String> rejectionsAmong(Set<String> handled) {
    return handled.stream()
        .map(Exceptions::nameOf)
        .filter(
            name -> name.equals("IllegalArgumentException") || BAD_RECORD.matcher(name).matches())
        .sorted()
        .toList();
  }

  static boolean isOfDuplicate(String exception) {
    return DUPLICATE.matcher(exception).matches();
  }

  static boolean isOfFuture(String exception) {
    return Set.of("ExecutionException", "TimeoutException", "InterruptedException")
        .contains(exception);
  }
}
