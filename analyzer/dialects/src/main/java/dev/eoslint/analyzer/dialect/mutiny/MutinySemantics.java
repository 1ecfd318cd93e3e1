package dev.eoslint.analyzer.dialect.mutiny;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The calls on {@code Uni}, {@code Multi} and their groups of operators. */
record MutinySemantics(FactCollector facts) implements LibrarySemantics {

  private static final String PACKAGE = "io.smallrye.mutiny";

  /** Its methods only wrap a function that throws checked exceptions. */
  private static final String UNCHECKED = PACKAGE + ".unchecked.Unchecked";

  private static final Set<String> ENDING = Set.of("await", "asOptional", "subscribe", "convert");

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(Stage.UNI) || qualifiedName.equals(Stage.MULTI);
  }

  /** Assembling a chain does not fail; subscribing fails as its parts do. */
  @Override
  public Optional<List<Failure>> failures(Invocation call) {
    return isOnChain(call) && mode(call).isEmpty() ? Optional.of(List.of()) : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.isOn(UNCHECKED) && call.receiver().isEmpty()) {
      return call.argument(0);
    } else if (!isOnChain(call)) {
      return Optional.empty();
    }
    Optional<Subscription.Mode> mode = mode(call);
    if (mode.isPresent()) {
      return Optional.of(new Subscription(mode.get(), facts.trace()).madeBy(call));
    } else if (ReactiveOperator.ofMutiny(call.method()).kind() == Kind.APPLY
        && call.arguments().size() == 1) {
      List<AbstractValue> chain = call.receiver().stream().toList();
      return Optional.of(call.run(call.arguments().get(0), chain, Timing.IN_PLACE));
    }
    return Optional.of(Stage.madeBy(call));
  }

  private static boolean isOnChain(Invocation call) {
    return call.isOn(Stage.UNI)
        || call.isOn(Stage.MULTI)
        || (call.type().isEmpty()
            && call.receiver().isPresent()
            && ReactiveOperator.ofMutiny(call.method()).showsChain()
            && call.frame().type().file().imports().stream()
                .anyMatch(each -> each.name().startsWith(PACKAGE)));
  }

  /** Methods such as {@code atMost} and {@code with} also configure retries and combinations. */
  private static Optional<Subscription.Mode> mode(Invocation call) {
    Optional<Subscription.Mode> mode =
        switch (ReactiveOperator.ofMutiny(call.method()).kind()) {
          case AWAIT, TO_ITERABLE, TO_STREAM -> Optional.of(Subscription.Mode.AWAITED);
          case TO_FUTURE -> Optional.of(Subscription.Mode.FUTURE);
          default ->
              Optional.of(Subscription.Mode.DETACHED)
                  .filter(any ->
                      call.method().equals("with") || call.method().equals("withSubscriber"));
        };
    return call.method().equals("subscribeAsCompletionStage")
        ? mode
        : mode.filter(any ->
            call.receiver()
                .flatMap(receiver -> Stage.of(receiver, call.state()))
                .filter(stage -> ENDING.contains(stage.method()))
                .isPresent());
  }

  /** Whoever gets a chain, such as the framework from a resource method, subscribes to it. */
  @Override
  public void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {
    if (Stage.isChain(value, state)) {
      answered(value, state.fork(), frame, engine);
    }
  }

  @Override
  public void answered(AbstractValue value, State state, Frame frame, Engine engine) {
    if (Stage.isChain(value, state)) {
      Subscription.awaited(facts.trace()).to(value, new Execution(state, frame, engine));
    }
  }
}
