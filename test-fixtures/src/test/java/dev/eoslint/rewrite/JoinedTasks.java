package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a statement on another thread and waits for it. */
final class JoinedTasks {
  /** Transactions and entities belong to a thread, and a reactive thread must not block. */
  private static final String THREAD_BOUND =
      "(?i)transaction|ThreadLocal|persistence|reactor|mutiny|flink|kafka.streams|synchronized";

  private static final Pattern USES_CONSUMER =
      Pattern.compile("(?i)consumer\\b|commit|acknowledg|nack|poll|seek|pause|context|Thread");

  private JoinedTasks() {}

  static List<Rewrite> all() {
    return List.of(
        // join() wraps the failure, which only keeps the behavior if nothing asks for its type.
        Rewrite.of(
            "joined task",
            target -> canMove(target) && !target.fixture().mentions("catch|Exception|Retry"),
            target ->
                target.becomes(
                    "java.util.concurrent.CompletableFuture.runAsync(() -> {\n"
                        + target.code()
                        + "\n}).join();")),
        Rewrite.of(
            "joined task that unwraps its failure",
            JoinedTasks::canMove,
            target ->
                target.becomes(
                    """
                    var stepTask = java.util.concurrent.CompletableFuture.runAsync(() -> {
                      %s
                    });
                    try {
                      stepTask.join();
                    } catch (java.util.concurrent.CompletionException stepFailure) {
                      if (stepFailure.getCause() instanceof RuntimeException stepCause) {
                        throw stepCause;
                      }
                      throw stepFailure;
                    }\
                    """
                        .formatted(target.code()))));
  }

  private static boolean canMove(Target target) {
    return target.canBeLambda()
        && !target.fixture().mentions(THREAD_BOUND)
        && !usesConsumer(target.statement(), target.fixture(), new TreeSet<>());
  }

  private static boolean usesConsumer(Node code, Fixture fixture, Set<String> seen) {
    Stream<String> called =
        Stream.concat(
            code.findAll(MethodCallExpr.class).stream().map(MethodCallExpr::getNameAsString),
            code.findAll(MethodReferenceExpr.class).stream()
                .map(MethodReferenceExpr::getIdentifier));
    return USES_CONSUMER.matcher(code.toString()).find()
        || called
            .filter(seen::add)
            .flatMap(fixture::methods)
            .anyMatch(method -> usesConsumer(method, fixture, seen));
  }
}
