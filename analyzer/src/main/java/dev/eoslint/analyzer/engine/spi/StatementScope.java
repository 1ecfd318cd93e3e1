package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Optional;

/** Decides whether a statement runs in a scope that no call has opened. */
@FunctionalInterface
public interface StatementScope {
  /** Is asked each time before the statement runs. */
  Optional<Frame.EnclosingScope> around(State state, Frame frame);
}
