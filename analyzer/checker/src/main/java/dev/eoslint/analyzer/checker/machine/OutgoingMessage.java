package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import java.util.Optional;

/**
 * Simulates a {@code Message} of Reactive Messaging whose ack and nack callbacks get the outcome of
 * its send. Source: {@code KafkaSink} of SmallRye.
 *
 * @param ack a function, or {@link Val#NULL}, as is {@code nack}
 */
record OutgoingMessage(Val content, Val ack, Val nack) implements Val.Composite {
  @Override
  public Iterable<Val> parts() {
    return List.of(content);
  }

  /** Returns the message that a call makes, if it has a callback. */
  static Optional<Val> call(LibraryCall call, Machine machine) {
    String method = call.method();
    boolean creates =
        method.equals("of")
            && call.op().type().equals("org.eclipse.microprofile.reactive.messaging.Message");
    if (!(creates || method.startsWith("with") || method.equals("addMetadata"))
        || mayBeSentByFramework(machine)) {
      return Optional.empty();
    }
    List<Val> functions = call.arguments().stream().filter(Closure.class::isInstance).toList();
    Val first = functions.isEmpty() ? Val.NULL : functions.get(0);
    Val receiver = call.receiver();
    OutgoingMessage before =
        receiver instanceof OutgoingMessage message
            ? message
            : new OutgoingMessage(
                receiver == null ? call.argument(0) : receiver, Val.NULL, Val.NULL);
    OutgoingMessage made =
        switch (method) {
          case "of" ->
              new OutgoingMessage(
                  before.content, first, functions.size() > 1 ? functions.get(1) : Val.NULL);
          case "withAck", "withAckWithMetadata" ->
              new OutgoingMessage(before.content, first, before.nack);
          case "withNack", "withNackWithMetadata" ->
              new OutgoingMessage(before.content, before.ack, first);
          default -> new OutgoingMessage(call.derived(), before.ack, before.nack);
        };
    return made.ack.equals(Val.NULL) && made.nack.equals(Val.NULL)
        ? Optional.empty()
        : Optional.of(made);
  }

  /** The search does not complete the send of a listener's result, so no callback would run. */
  private static boolean mayBeSentByFramework(Machine machine) {
    return machine.program.container().filter(it -> it.signature().output() != null).isPresent();
  }

  /** Runs the callback for {@code outcome}, which is a failure or {@link Val#NULL}. */
  void tell(Val outcome, LibraryCall send) {
    Val metadata = Data.named("metadata");
    if (outcome instanceof Failure && nack instanceof Closure) {
      send.host().apply(nack, List.of(outcome, metadata), send.op());
    } else if (outcome.equals(Val.NULL) && ack instanceof Closure) {
      send.host().apply(ack, List.of(metadata), send.op());
    }
  }
}
