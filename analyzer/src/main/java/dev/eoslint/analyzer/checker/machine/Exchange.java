package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import java.util.Optional;

/**
 * A request of {@code WebClient} or {@code RestClient} whose response goes to a function. No status
 * handler applies, so an error status throws nothing unless the function does.
 */
record Exchange(Val request, Closure function) implements Val.Composite {
  /** Returns the exchange that {@code call} describes or waits for. */
  static Optional<Exchange> of(LibraryCall call) {
    Val receiver = call.receiver();
    if (receiver instanceof Exchange described) {
      return Optional.of(described);
    }
    return receiver != null
            && call.argument(0) instanceof Closure function
            && call.method().startsWith("exchange")
            && call.op().type().startsWith("org.springframework.web.")
        ? Optional.of(new Exchange(receiver, function))
        : Optional.empty();
  }

  Val perform(Step.Access access, Step step, LibraryCall call, Machine machine) {
    Val response =
        machine.stores.access(
            access.returningStatus(),
            step,
            new LibraryCall(call.op(), request, List.of(), call.host()));
    List<Val> arguments =
        function.routine().parameters().size() == 2
            ? List.of(Data.named("request"), response)
            : List.of(response);
    return Values.await(machine.routines.call(function, arguments), call.host());
  }

  @Override
  public Iterable<Val> parts() {
    return List.of(request);
  }
}
