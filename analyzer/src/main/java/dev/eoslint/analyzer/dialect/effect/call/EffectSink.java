package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import java.util.Optional;
import java.util.function.Supplier;

/** Takes the external effects that are seen while code is executed. */
public interface EffectSink {

  /**
   * Says that an effect happens, before all evidence on it is known.
   *
   * @param effect the effect; its path is the one of the frame of {@code invocation}
   * @param invocation the call that does it
   */
  void happens(Effect effect, Invocation invocation);

  /**
   * Adds an action to the transaction or pipeline around {@code invocation}.
   *
   * @param verdict yields the action, if there is one, once all code has run
   */
  void place(Supplier<Optional<? extends Action>> verdict, Invocation invocation);

  /**
   * Says that a database commits.
   *
   * @param commit the commit; its path is the one of the frame of {@code invocation}
   * @param invocation the call that does it
   */
  default void commits(DatabaseCommit commit, Invocation invocation) {}
}
