package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.Set;

/** Methods that write what they are given to a log or a stream, and do nothing else. */
public final class ReportingMethods {

  private static final Set<String> NAMES =
      DataTable.set(ReportingMethods.class, "reporting-methods.txt", "names");

  private ReportingMethods() {}

  /** Returns whether a method of this name reports, whatever it belongs to. */
  public static boolean contains(String method) {
    return NAMES.contains(method);
  }
}
