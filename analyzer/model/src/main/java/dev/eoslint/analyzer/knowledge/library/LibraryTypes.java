package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.names.LibraryName;

/** What the qualified name of a library type tells. */
public final class LibraryTypes {
  /** The type that the lowering gives to a constant set or map of enum constants. */
  public static final String ENUM_TABLE = "enum table";

  /** The type that the interpreter gives to an executor whose tasks run in order. */
  public static final String ONE_THREAD = "executor with one thread";

  /** The text that translated Kotlin passes as the executor of a task that stays on its thread. */
  public static final String EVENT_LOOP = "event loop";

  private LibraryTypes() {}

  public static boolean isCollection(String type) {
    return LibraryName.JDK_COLLECTION.matches(type);
  }

  public static boolean isConcurrentQueue(String type) {
    return LibraryName.CONCURRENT_QUEUE.matches(type);
  }

  public static boolean isAtomic(String type) {
    return type.startsWith("java.util.concurrent.atomic.");
  }

  public static boolean isExecutor(String type) {
    return LibraryName.EXECUTOR.matches(type);
  }
}
