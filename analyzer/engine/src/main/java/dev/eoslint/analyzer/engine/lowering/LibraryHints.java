package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Classifies library calls in the model checker's intermediate representation by their type and
 * method names: whether a call changes a collection, only logs, uses offsets, or controls threads
 * and transactions. This decides which code the checker must run in full.
 */
final class LibraryHints {
  static final String ARRAY = "[]";

  private static final Pattern CONCURRENT =
      Pattern.compile(
          "java\\.util\\.concurrent\\.\\w*(Future|Stage|Executor|Service|Pool|Latch|Semaphore|Phaser|Barrier)"
              + "|(reactor\\.core|io\\.smallrye\\.mutiny|io\\.reactivex)\\..*|.*\\.ListenableFuture");

  private LibraryHints() {}

  static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  /** Returns whether a call changes a collection or an atomic variable. */
  static boolean mutates(Op.Call call) {
    String method = call.method();
    String type = call.type();
    return call.receiver() != null
        && LibraryMethod.CHANGES.has(method)
        && (type.isEmpty()
            || type.equals(ARRAY)
            || Guess.CACHE_TYPE.matches(type)
            || LibraryTypes.isCollection(type)
            || LibraryTypes.isAtomic(type));
  }

  static boolean onlyLogs(Op.Call call) {
    return call.step() == null
        && call.callbacks().isEmpty()
        && ReportingMethods.contains(call.method())
        && (Guess.LOGGER_FIELD_TYPE.matches(call.simpleType())
            || call.simpleType().equals("PrintStream")
            || (call.receiver() instanceof Op.Local field && field.name().equalsIgnoreCase("log")));
  }

  /** Returns whether a call may wait for a future or move an iterator, whatever its type. */
  static boolean mayAdvance(Op.Call call) {
    return LibraryMethod.JOINS.has(call.method()) || call.method().equals("next");
  }

  /** Returns whether a call makes the routine around it active (see {@code Routine.isActive}). */
  static boolean activates(Op.Call call) {
    Step step = call.step();
    return (step != null && !step.onlyFails()) || controls(call);
  }

  /** Returns whether the search needs more of a call than what flows into its result. */
  static boolean isModelledExactly(Op.Call call) {
    return controls(call)
        || usesOffsets(call)
        || LibraryMethod.CONTROLS.has(call.method())
        || call.method().endsWith("Async")
        || (call.type().startsWith("java.sql.") && call.type().endsWith("Statement"));
  }

  static boolean usesOffsets(Op.Call call) {
    Step step = call.step();
    return LibraryNames.POSITIONS.has(call.method())
        || (step != null && step.action() instanceof Step.Client);
  }

  private static boolean controls(Op.Call call) {
    String method = call.method();
    return call.detaches()
        || LibraryMethod.EXITS.has(call.type(), method)
        || switch (call.type()) {
          case "java.sql.Connection" -> method.equals("commit") || method.equals("rollback");
          case "java.lang.Thread" -> Set.of("start", "join", "interrupt").contains(method);
          case "org.apache.kafka.clients.consumer.OffsetAndMetadata" ->
              method.equals(Method.CONSTRUCTOR);
          default ->
              CONCURRENT.matcher(call.type()).matches()
                  || LibraryMethod.STAGE.has(method)
                  || ReactiveOperator.ofReactor(method).blocks()
                  || Set.of("parallel", "parallelStream", "subscribe").contains(method);
        };
  }
}
