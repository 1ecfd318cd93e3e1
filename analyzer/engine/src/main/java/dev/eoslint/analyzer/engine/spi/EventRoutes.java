package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;

/**
 * The calls that a framework makes on behalf of code that publishes an event. The search for entry
 * points follows them backward, as it does the calls that are written out.
 */
public interface EventRoutes {

  /** Returns the words of which each file with a listener has one. */
  List<String> listenerWords();

  /**
   * Returns the names of which code has one if its events reach {@code method} before its
   * transaction ends; none unless that method is a listener.
   */
  List<String> publisherWordsOf(MethodSymbol method);
}
