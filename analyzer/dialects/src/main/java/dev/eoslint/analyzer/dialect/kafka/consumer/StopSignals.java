package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.ProducerState;
import java.util.Optional;

/**
 * Handlers of fatal errors that tell other code of them by a call, such as an interrupt, so that it
 * may stop. Flags need no call and are followed by the engine.
 */
public final class StopSignals {

  private StopSignals() {}

  /** Forgets the fatal error that was caught if {@code invocation} may tell of it. */
  public static void note(Invocation invocation) {
    boolean signal =
        invocation.frame().handlesException()
            && Guess.STOPPING_METHOD.matches(invocation.method())
            && !invocation.isOn("java.util.concurrent.atomic.AtomicBoolean")
            && !closesClient(invocation);
    if (signal) {
      invocation
          .state()
          .changeAllStatuses(
              status -> isAfterFatalError(status) ? status.whenPerhapsToldApart() : status);
    }
  }

  private static boolean closesClient(Invocation invocation) {
    return invocation.method().equals("close")
        && (KafkaTypes.isProducer(invocation.type()) || KafkaTypes.isConsumer(invocation.type()));
  }

  /** An abort that failed is a problem of its own, whatever is told. */
  private static boolean isAfterFatalError(Typestate status) {
    Optional<ProducerState.Caught> caught =
        status instanceof FatalError failed && failed.abort().isEmpty()
            ? failed.caught()
            : status instanceof ProducerTypestate.Closed closed ? closed.after() : Optional.empty();
    return caught.filter(each -> !KafkaExceptions.isCatchAll(each.exception())).isPresent();
  }
}
