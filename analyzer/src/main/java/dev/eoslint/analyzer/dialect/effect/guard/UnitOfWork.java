package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Annotations;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A declared transaction: the relational writes inside it commit or roll back together.
 *
 * @param begin the {@code @Transactional} method or the call of a transaction template
 */
public record UnitOfWork(Site begin) implements Frame.EnclosingScope {

  private static final String ANNOTATION = "Transactional";

  public static Optional<UnitOfWork> around(Frame frame) {
    Optional<UnitOfWork> open =
        frame.scopes().stream()
            .filter(UnitOfWork.class::isInstance)
            .map(UnitOfWork.class::cast)
            .findFirst();
    for (MethodSymbol method : frame.entered()) {
      Optional<Annotation> declared =
          Stream.concat(
                  method.declaration().annotations().stream(),
                  method.owner().declaration().annotations().stream())
              .filter(annotation -> annotation.simpleName().equals(ANNOTATION))
              .findFirst()
              .filter(annotation -> !Annotations.isTrue(annotation, "readOnly"));
      if (declared.isPresent() && (open.isEmpty() || requiresNew(declared.get()))) {
        open = Optional.of(new UnitOfWork(method.declaration().nameSite()));
      }
    }
    return open;
  }

  private static boolean requiresNew(Annotation transactional) {
    return Annotations.strings(transactional, "propagation", "value").contains("REQUIRES_NEW");
  }
}
