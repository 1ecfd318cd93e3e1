package dev.eoslint.rewrite;

import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import java.util.List;

/** Surrounds a statement with code that runs it once, in place, and lets its failure pass. */
final class Wrappers {
  private Wrappers() {}

  static List<Rewrite> all() {
    return List.of(
        Rewrite.of(
            "timer in finally",
            target -> true,
            target ->
                target
                    .becomes(
                        """
                        long stepStart = System.nanoTime();
                        try {
                          %s
                        } finally {
                          STEP_LOG.debug("Took {} ns", System.nanoTime() - stepStart);
                        }\
                        """
                            .formatted(target.code()))
                    .withLogger()),
        Rewrite.of(
            "MDC",
            target -> true,
            target ->
                target.becomes(
                    """
                    try (var stepContext = org.slf4j.MDC.putCloseable("step", "next")) {
                      %s
                    }\
                    """
                        .formatted(target.code()))),
        Rewrite.of(
            "log and rethrow",
            target -> true,
            target ->
                target
                    .becomes(
                        """
                        try {
                          %s
                        } catch (RuntimeException stepFailure) {
                          STEP_LOG.warn("The step failed", stepFailure);
                          throw stepFailure;
                        }\
                        """
                            .formatted(target.code()))
                    .withLogger()),
        // A lock would keep the threads of a fixture from overtaking each other.
        Rewrite.of(
            "synchronized",
            target -> !target.fixture().mentions("Thread|Executor|Async|parallel|Scheduler"),
            target ->
                target
                    .becomes("synchronized (STEP_LOCK) {\n" + target.code() + "\n}")
                    .declare("private static final Object STEP_LOCK = new Object();")),
        Rewrite.of(
            "Micrometer timer",
            Target::canBeLambda,
            target ->
                target.becomes(
                    "io.micrometer.core.instrument.Metrics.timer(\"steps\").record(() -> {\n"
                        + target.code()
                        + "\n});")),
        Rewrite.withInput(
            "Optional.ifPresent",
            target -> target.canBeLambda() && needsItsInput(target),
            (target, input) ->
                target.becomes(
                    "java.util.Optional.of(%s).ifPresent(stepInput -> {\n%s\n});"
                        .formatted(input.name(), target.codeWith(input, "stepInput")))),
        Rewrite.withInput(
            "stream of one",
            Target::canBeLambda,
            (target, input) ->
                target.becomes(
                    "java.util.stream.Stream.of(%s).forEach(stepInput -> {\n%s\n});"
                        .formatted(input.name(), target.codeWith(input, "stepInput")))));
  }

  /** {@code Optional.of} fails for null, and so does a plain statement that calls its input. */
  private static boolean needsItsInput(Target target) {
    return target.statement() instanceof ExpressionStmt
        && target.statement().findAll(LambdaExpr.class).isEmpty()
        && target.input().stream()
            .flatMap(input -> Syntax.uses(input.name(), target.statement()).stream())
            .anyMatch(use ->
                use.getParentNode().orElseThrow() instanceof MethodCallExpr call
                    && call.getScope().filter(use::equals).isPresent());
  }
}
