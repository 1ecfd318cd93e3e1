package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/** A change of the thread's transaction other than the start of a Kafka transaction. */
public record TransactionBoundary(Kind kind, Site site, List<CallStep> path)
    implements Frame.EnclosingScope {

  /** What holds inside the boundary. */
  public enum Kind {
    /** A database transaction is open. */
    DATABASE,
    /** A transaction of an unknown or composite manager is open. */
    UNKNOWN,
    /** The enclosing database transaction is suspended. */
    SUSPENDED,
    /** It has committed, and a Kafka transaction that joins it now is still completed. */
    COMMITTED,
    /** The enclosing database transaction has completed but is still bound to the thread. */
    COMPLETED
  }

  /** Returns {@code frame} inside a database transaction that {@code site} opens or joins. */
  public static Frame inDatabase(Frame frame, Site site) {
    return Transactions.around(frame).database().isPresent()
        ? frame
        : frame.inScope(new TransactionBoundary(Kind.DATABASE, site, frame.path()));
  }
}
