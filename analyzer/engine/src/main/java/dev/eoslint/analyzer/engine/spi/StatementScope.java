package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Optional;

/** Decides whether a statement runs in a scope that no call has opened. */
@FunctionalInterface
public interface StatementScope {
  /** Is asked each time before the statement runs. */
  Optional<Frame.EnclosingScope> around(State state, Frame frame);

  /** Returns one that asks both, and gives the first scope that it gets. */
  default StatementScope or(StatementScope other) {
    return (state, frame) -> {
      Optional<Frame.EnclosingScope> own = around(state, frame);
      Optional<Frame.EnclosingScope> second = other.around(state, frame);
      return own.or(() -> second);
    };
  }
}
