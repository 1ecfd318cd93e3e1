package dev.eoslint.analyzer.dialect.smallrye;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.mutiny.LazyCalls;
import dev.eoslint.analyzer.dialect.mutiny.Subscription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The calls with which Quarkus and Hibernate Reactive run a function in a session or transaction.
 */
final class DatabaseCallbacks implements LibrarySemantics, LazyCalls {

  private static final String JTA = "io.quarkus.narayana.jta.QuarkusTransaction";
  private static final String RUNNER = "io.quarkus.narayana.jta.TransactionRunnerOptions";
  private static final String MUTINY = "org.hibernate.reactive.mutiny.Mutiny.";
  private static final Set<String> REACTIVE =
      Set.of(
          "io.quarkus.hibernate.reactive.panache.Panache",
          MUTINY + "SessionFactory",
          MUTINY + "Session");
  private static final Set<String> RUNNER_STEPS =
      Set.of("requiringNew", "joiningExisting", "disallowingExisting", "timeout");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (isReactive(call)) {
      return Optional.of(LazyCalls.defer(call));
    } else if (!call.isOn(JTA) && !call.isOn(RUNNER)) {
      return Optional.empty();
    } else if (RUNNER_STEPS.contains(call.method())) {
      return Optional.of(AbstractValue.ofType(JavaType.library(RUNNER)));
    }
    return call.lastArgument()
        .filter(any -> call.method().equals("run") || call.method().equals("call"))
        .map(work ->
            call.engine().run(work, List.of(), call.state(), inTransaction(call), Timing.IN_PLACE));
  }

  private static boolean isReactive(Invocation call) {
    return REACTIVE.contains(call.typeName())
        && LibraryName.REACTIVE_SESSION_METHOD.matches(call.method())
        && call.arguments().size() == 1;
  }

  @Override
  public Optional<AbstractValue> subscribed(Invocation call, Subscription subscription) {
    if (!isReactive(call)) {
      return Optional.empty();
    }
    Frame frame = call.method().endsWith("Transaction") ? inTransaction(call) : call.frame();
    List<AbstractValue> session =
        call.isOn(MUTINY + "SessionFactory")
            ? List.of(AbstractValue.ofType(JavaType.library(MUTINY + "Session")))
            : List.of();
    AbstractValue work =
        call.engine().run(call.arguments().get(0), session, call.state(), frame, Timing.IN_PLACE);
    return Optional.of(subscription.to(work, new Execution(call.state(), frame, call.engine())));
  }

  private static Frame inTransaction(Invocation call) {
    return TransactionBoundary.inDatabase(call.frame(), call.site());
  }
}
