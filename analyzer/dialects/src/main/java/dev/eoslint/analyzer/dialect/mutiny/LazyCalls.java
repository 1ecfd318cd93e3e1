package dev.eoslint.analyzer.dialect.mutiny;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** Semantics with calls that return a Uni and do their work when somebody subscribes to it. */
public interface LazyCalls {

  /**
   * Does the work of {@code call} and returns its item, or nothing if it is another library's call.
   *
   * @param call a call that was given to {@link #defer}, with the state and frame of the subscriber
   * @param subscription subscribes to what the functions of the call return
   */
  Optional<AbstractValue> subscribed(Invocation call, Subscription subscription);

  /** Returns the Uni that stands for {@code call}. */
  static AbstractValue defer(Invocation call) {
    return Stage.deferred(call);
  }

  /** Returns the deferred call that the chain {@code value} starts with. */
  static Optional<Deferral> startOf(AbstractValue value, State state) {
    return Stage.of(value, state).stream()
        .flatMap(stage -> stage.andEarlier(state))
        .filter(stage -> stage.library().isPresent())
        .findFirst()
        .flatMap(stage ->
            stage
                .upstream()
                .map(receiver ->
                    new Deferral(stage.site(), receiver, stage.method(), stage.arguments())));
  }

  /** A deferred call on {@code receiver}. */
  record Deferral(
      Site site, AbstractValue receiver, String method, List<AbstractValue> arguments) {}
}
