package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the interpreter which JDK calls do not throw in correct code, such as {@code
 * counter.incrementAndGet()}. Otherwise such a call after a commit would seem to lead into the
 * {@code catch} block around both.
 */
final class NonThrowingCalls implements LibrarySemantics {

  private static final String THREAD = "java.lang.Thread";

  private static final Set<String> COLLECTIONS =
      Set.copyOf(DataTable.lines(NonThrowingCalls.class, "unbounded-collections.txt"));

  /** Methods that look something up by a place that need not exist. */
  private static final Set<String> BY_INDEX =
      Set.of("java.util.List", "java.util.ArrayList", "java.util.LinkedList");

  private static final Set<String> OF_EXCEPTIONS =
      Set.of("getMessage", "getLocalizedMessage", "getCause", "getStackTrace");

  private static final Set<String> SLEEPERS = Set.of(THREAD, "java.util.concurrent.TimeUnit");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return invocation.calls(THREAD, "currentThread")
        ? Optional.of(AbstractValue.ofType(JavaType.library(THREAD)))
        : Optional.empty();
  }

  @Override
  public Optional<List<Failure>> failures(Invocation invocation) {
    String type = invocation.typeName();
    if (isHarmless(type, invocation)) {
      return Optional.of(List.of());
    }
    return invocation.method().equals("sleep") && SLEEPERS.contains(type)
        ? Optional.of(List.of(Failure.of("java.lang.InterruptedException")))
        : Optional.empty();
  }

  private static boolean isHarmless(String type, Invocation invocation) {
    String method = invocation.method();
    boolean ofException = invocation.arguments().isEmpty() && OF_EXCEPTIONS.contains(method);
    boolean ofCollection =
        COLLECTIONS.contains(type)
            && (LibraryMethod.SAFE_ON_COLLECTION.has(method)
                || (method.equals(Method.CONSTRUCTOR) && invocation.arguments().isEmpty()))
            && !(BY_INDEX.contains(type) && method.equals("get"));
    return ofException
        || ofCollection
        || LibraryTypes.isAtomic(type)
        || LibraryMethod.NEVER_THROWS.has(type, method);
  }
}
