package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.ir.Method;
import java.util.Set;
import java.util.regex.Pattern;

/** What the names of library types and methods tell. */
final class Libraries {
  static final String ARRAY = "[]";

  static final Set<String> ADDING =
      words(
          "add addAll addFirst addLast offer offerFirst offerLast push put putAll putIfAbsent"
              + " putFirst putLast merge compute computeIfAbsent");
  static final Set<String> TAKING = words("poll pollFirst take takeFirst drainTo removeFirst pop");
  static final Set<String> TIMED_WAITS = words("await awaitTermination awaitQuiescence");
  static final Set<String> SETTING = words("set lazySet getAndSet compareAndSet");
  private static final Set<String> OTHER_CHANGES =
      words(
          "clear remove removeAll removeIf removeLast retainAll replace replaceAll pollLast"
              + " computeIfPresent pollFirstEntry incrementAndGet getAndIncrement decrementAndGet"
              + " getAndDecrement addAndGet getAndAdd updateAndGet getAndUpdate accumulateAndGet"
              + " getAndAccumulate increment decrement reset invalidate invalidateAll");

  private static final Pattern COLLECTION =
      Pattern.compile(
          "java\\.util\\.(concurrent\\.)?\\w*(List|Set|Map|Queue|Deque|Collection|Vector|Stack|Hashtable)");
  private static final Pattern CONCURRENT =
      Pattern.compile(
          "java\\.util\\.concurrent\\.\\w*(Future|Stage|Executor|Service|Pool|Latch|Semaphore|Phaser|Barrier)"
              + "|(reactor\\.core|io\\.smallrye\\.mutiny|io\\.reactivex)\\..*|.*\\.ListenableFuture");
  private static final Pattern CHAINING =
      Pattern.compile(
          "then(Apply|Accept|Run|Compose|Combine)(Async)?|whenComplete(Async)?|exceptionally"
              + "|parallel(Stream)?|subscribe|block(Last|First)?");

  private Libraries() {}

  static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  static boolean isCollection(String type) {
    return COLLECTION.matcher(type).matches();
  }

  static boolean isAtomic(String type) {
    return type.startsWith("java.util.concurrent.atomic.");
  }

  /** Returns whether a call changes a collection or an atomic variable. */
  static boolean mutates(Op.Call call) {
    String method = call.method();
    String type = call.type();
    return call.receiver() != null
        && (ADDING.contains(method)
            || TAKING.contains(method)
            || SETTING.contains(method)
            || OTHER_CHANGES.contains(method))
        && (type.isEmpty()
            || type.equals(ARRAY)
            || type.endsWith("Cache")
            || isCollection(type)
            || isAtomic(type));
  }

  /** Returns whether a call makes the routine around it {@link Routine#isActive active}. */
  static boolean activates(Op.Call call) {
    String method = call.method();
    Step step = call.step();
    return (step != null && !(step.action() instanceof Step.Parse))
        || call.detaches()
        || switch (call.type()) {
          case "java.lang.System", "java.lang.Runtime" ->
              method.equals("exit") || method.equals("halt");
          case "java.sql.Connection" -> method.equals("commit") || method.equals("rollback");
          case "java.lang.Thread" -> Set.of("start", "join", "interrupt").contains(method);
          case "org.apache.kafka.clients.consumer.OffsetAndMetadata" ->
              method.equals(Method.CONSTRUCTOR);
          default ->
              CONCURRENT.matcher(call.type()).matches() || CHAINING.matcher(method).matches();
        };
  }
}
