package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Simulates an HTTP request of {@code WebClient} or {@code RestClient} whose response goes to
 * functions of the program, as with {@code onStatus(...)}. An error status that one of them takes
 * throws nothing, unless that function does.
 *
 * @param handlers those of {@code onStatus}, or the one of {@code exchange}
 */
record Exchange(Val request, List<Handler> handlers) implements Val.Composite {
  /** A function, and the predicate on the status that selects it; {@code TRUE} for all. */
  record Handler(Val selects, Closure function) {}

  /** Returns the exchange that {@code call} describes, goes on with or waits for. */
  static Optional<Exchange> of(LibraryCall call) {
    Val receiver = call.receiver();
    Optional<Exchange> known =
        receiver instanceof Exchange given ? Optional.of(given) : Optional.empty();
    boolean ofStatus = call.method().equals("onStatus");
    if (receiver == null
        || !(ofStatus || call.method().startsWith("exchange"))
        || !call.op().type().startsWith("org.springframework.web.")
        || !(call.argument(ofStatus ? 1 : 0) instanceof Closure function)) {
      return known;
    }
    List<Handler> all = new ArrayList<>(known.map(Exchange::handlers).orElseGet(List::of));
    all.add(new Handler(ofStatus ? call.argument(0) : TRUE, function));
    return Optional.of(new Exchange(known.map(Exchange::request).orElse(receiver), all));
  }

  Val perform(Step.Access access, Step step, LibraryCall call, Machine machine) {
    Response response =
        (Response)
            machine.stores.access(
                access.returningStatus(),
                step,
                new LibraryCall(call.op(), request, List.of(), call.host()));
    for (Handler handler : handlers) {
      if (handler.selects().equals(TRUE)) {
        return run(handler, response, machine);
      } else if (!response.successful()
          && handler.selects() instanceof Closure predicate
          && machine
              .routines
              .call(predicate, List.of(response.answer("statusCode")))
              .equals(TRUE)) {
        if (run(handler, response, machine) instanceof Failure signalled) {
          throw new Thrown(signalled);
        }
        return response.body();
      }
    }
    if (!response.successful()) {
      throw new Thrown(Failure.of(access.failures().get(access.failures().size() - 1)));
    }
    return response.body();
  }

  private static Val run(Handler handler, Response response, Machine machine) {
    List<Val> arguments =
        handler.function().routine().parameters().size() == 2
            ? List.of(Data.named("request"), response)
            : List.of(response);
    return Values.await(machine.routines.call(handler.function(), arguments), machine.host);
  }

  @Override
  public Iterable<Val> parts() {
    return List.of(request);
  }
}
