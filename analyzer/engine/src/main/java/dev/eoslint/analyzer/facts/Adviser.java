package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Says what the proxies of a framework do around methods. */
public interface Adviser {
  /**
   * Returns the advice of a method, outermost first.
   *
   * @param frame the one that it ran in
   * @param lower lowers a method that the proxy calls instead
   */
  List<AroundAdvice> around(
      MethodSymbol method, Frame frame, Function<MethodSymbol, Routine> lower);

  /** Returns only the transactions among that advice. */
  default List<AroundAdvice> transactions(MethodSymbol method, Frame frame) {
    return List.of();
  }

  /** Returns whether the transaction of a method has an isolation level or a timeout. */
  default boolean tunesTransaction(MethodSymbol method) {
    return false;
  }

  /**
   * Returns what the manager of a database transaction may be built on.
   *
   * @param method the one that declares the transaction; empty for a template
   */
  default Set<TransactionManagers.Store> managersOf(Optional<MethodSymbol> method) {
    return Set.of();
  }

  /** Returns whether its advice can move a call of {@code method} to another thread. */
  default boolean mayRunElsewhere(MethodSymbol method) {
    return false;
  }
}
