package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.machine.CheckedCommit;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Optional;

/** Words the loss of work whose duplicate mark a checked exception has committed. */
record CommittedMarks(FlowCode code) {

  Explanation explain(CheckedCommit commit) {
    Optional<MethodSymbol> method =
        code.methods().stream()
            .filter(each -> each.declaration().site().contains(commit.annotation()))
            .findFirst();
    Optional<MethodSymbol> inSameClass =
        code.methods().stream()
            .filter(each -> each.owner().declaration().site().contains(commit.annotation()))
            .findFirst();
    boolean jta = code.methods().stream().anyMatch(each -> hasJtaAnnotation(each, commit));
    String annotation =
        method
            .map(MethodSymbol::displayName)
            .or(() -> inSameClass.map(each -> each.owner().displayName()))
            .map(name -> "the @Transactional of " + name)
            .orElse("@Transactional");
    return Explanation.of(
        "%s commits the transaction with the duplicate mark, before the work is done."
            .formatted(
                commit.exception().equals("Exception")
                    ? "A checked exception"
                    : commit.exception()),
        "@Transactional does not roll back on this checked exception. The retry is skipped as a duplicate, and the remaining work is lost.",
        "Add %s = Exception.class to %s%s."
            .formatted(
                jta ? "rollbackOn" : "rollbackFor",
                annotation,
                commit.exempted()
                    ? ", and remove its " + (jta ? "dontRollbackOn" : "noRollbackFor")
                    : ""));
  }

  private static boolean hasJtaAnnotation(MethodSymbol method, CheckedCommit commit) {
    return method
        .annotationsWithOwner()
        .filter(annotation -> annotation.site().equals(commit.annotation()))
        .flatMap(annotation -> method.owner().resolveName(annotation.name()).stream())
        .anyMatch(type -> type.name().endsWith(".transaction.Transactional"));
  }
}
