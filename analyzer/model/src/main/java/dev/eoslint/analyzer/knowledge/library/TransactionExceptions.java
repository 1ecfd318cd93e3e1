package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The specific exceptions of a producer's transaction calls, from a table that is generated from
 * the jars of kafka-clients. They matter only where a handler names them, as in {@code catch
 * (TransactionAbortableException e)}: for any other handler, {@code KafkaException} stands for all.
 */
public final class TransactionExceptions {
  public static final String COMMIT = "commitTransaction";
  public static final String SEND_OFFSETS = "sendOffsetsToTransaction";

  private static final String ERRORS = "org.apache.kafka.common.errors.";
  private static final Set<String> ONLY_CLOSE = ApiTables.types("fatal-exceptions");

  /** The effects of an exception in all releases, by the call and the exception's simple name. */
  private static final Map<List<String>, Set<String>> EFFECTS =
      DataTable.lines(TransactionExceptions.class, "transaction-exceptions.tsv").stream()
          .map(line -> List.of(line.split("\t", -1)))
          .collect(
              Collectors.groupingBy(
                  row -> List.of(row.get(0), Exceptions.nameOf(row.get(1))),
                  Collectors.mapping(row -> row.get(2), Collectors.toSet())));

  private TransactionExceptions() {}

  /** Returns whether the call can throw it, and each release then needs an abort. */
  public static boolean isAbortable(String call, String exception) {
    return effectsOf(call, exception).equals(Set.of("abortable"));
  }

  /** Returns whether the call can throw it, and each release then only allows to close. */
  public static boolean isFatal(String call, String exception) {
    return effectsOf(call, exception).equals(Set.of("fatal"));
  }

  /**
   * Returns those of {@code handled} after which the transaction may need an abort, sorted. A
   * commit flushes the sends, and fails with whatever error the broker has for one of them.
   */
  public static List<String> mayNeedAbort(String call, Collection<String> handled) {
    return handled.stream()
        .filter(exception ->
            isAbortable(call, exception) || (call.equals(COMMIT) && failsSend(exception)))
        .sorted()
        .toList();
  }

  private static boolean failsSend(String exception) {
    String name = Exceptions.nameOf(exception);
    return Exceptions.lineage(name).indexOf("ApiException") > 0
        && !Exceptions.lineage(name).contains("RetriableException")
        && !ONLY_CLOSE.contains(ERRORS + name);
  }

  private static Set<String> effectsOf(String call, String exception) {
    return EFFECTS.getOrDefault(List.of(call, Exceptions.nameOf(exception)), Set.of());
  }
}
