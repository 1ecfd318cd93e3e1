package dev.eoslint.rewrite;

import com.github.javaparser.ast.stmt.ForEachStmt;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Moves a statement into a private method or a function, and calls that. No proxy lies between. */
final class Functions {
  private Functions() {}

  static List<Rewrite> all() {
    return List.of(
        Rewrite.of(
            "helper method",
            Target::canBeMethod,
            target ->
                target.becomes("runStep" + target.arguments() + ";").declare(target.helper())),
        Rewrite.of(
            "Runnable",
            Target::canBeLambda,
            target ->
                target.becomes(
                    "Runnable nextStep = () -> {\n" + target.code() + "\n};\nnextStep.run();")),
        Rewrite.withInput(
            "Consumer",
            Target::canBeLambda,
            (target, input) ->
                target.becomes(
                    """
                    java.util.function.Consumer<%s> nextStep = stepInput -> {
                      %s
                    };
                    nextStep.accept(%s);\
                    """
                        .formatted(
                            input.type().orElseThrow(),
                            target.codeWith(input, "stepInput"),
                            input.name()))),
        Rewrite.of(
            "reference to a helper",
            Target::canBeMethod,
            target ->
                target
                    .becomes(
                        "NextStep nextStep = %s::runStep;\nnextStep.perform%s;"
                            .formatted(target.self(), target.arguments()))
                    .declare(target.helper())
                    .declare(Indirections.stepInterface(target))),
        Rewrite.of(
            "execute around",
            Target::canBeCaptured,
            target ->
                target
                    .becomes("measured(() -> {\n" + target.code() + "\n});")
                    .withLogger()
                    .declare(
                        """
                        private interface NextStep {
                          void perform()%1$s;
                        }
                        private static void measured(NextStep step)%1$s {
                          long start = System.nanoTime();
                          step.perform();
                          STEP_LOG.debug("Took {} ns", System.nanoTime() - start);
                        }\
                        """
                            .formatted(target.throwsClause()))),
        new Rewrite(
            "loop to forEach",
            fixture -> Target.in(fixture).flatMap(loop -> forEach(loop).stream())));
  }

  private static Optional<Change> forEach(Target target) {
    // An array has no forEach.
    return Optional.of(target.statement())
        .filter(ForEachStmt.class::isInstance)
        .map(ForEachStmt.class::cast)
        .filter(loop ->
            loop.getBody().isBlockStmt()
                && (loop.getIterable().isNameExpr() || loop.getIterable().isMethodCallExpr()))
        .filter(loop ->
            target.canBeLambda()
                && !loop.getIterable().toString().matches(".*\\.(split|values|toArray)\\(.*"))
        .filter(loop ->
            !target
                .fixture()
                .mentions(
                    Pattern.quote(loop.getVariableDeclarator().getTypeAsString())
                        + "(\\[]|\\.\\.\\.)"))
        .map(loop ->
            target.becomes(
                "%s.forEach(%s -> %s);"
                    .formatted(
                        loop.getIterable(),
                        loop.getVariableDeclarator().getName(),
                        target.file().source(loop.getBody()))));
  }
}
