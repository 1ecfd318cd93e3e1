package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import java.util.Optional;

/** A declared transaction: the relational writes inside it commit or roll back together. */
public record UnitOfWork(TransactionBoundary begin) {

  /** A transaction of an unknown manager counts as one of the database, or joins the open one. */
  public static Optional<UnitOfWork> around(Frame frame) {
    Optional<TransactionBoundary> open = Optional.empty();
    for (Frame.EnclosingScope scope : frame.scopes()) {
      if (scope instanceof TransactionBoundary boundary) {
        open =
            switch (boundary.kind()) {
              case DATABASE -> Optional.of(boundary);
              case UNKNOWN -> Optional.of(open.orElse(boundary));
              case SUSPENDED, COMMITTED, COMPLETED -> Optional.empty();
            };
      }
    }
    return open.map(UnitOfWork::new);
  }
}
