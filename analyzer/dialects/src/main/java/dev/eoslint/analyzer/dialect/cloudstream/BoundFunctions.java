package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.FunctionDefinition;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Runs the function beans that are bound to Kafka.
 *
 * <p>Source: {@code FunctionConfiguration} of Spring Cloud Stream.
 */
record BoundFunctions(
    FactCollector facts,
    Binders binders,
    FunctionBeans beans,
    Inputs inputs,
    Outputs outputs,
    Topologies topologies) {
  private static final JavaType FLUX = JavaType.library("reactor.core.publisher.Flux");

  /** Runs the functions of {@code definition}; returns false if the sources do not show which. */
  boolean run(FunctionDefinition definition, Interpreter interpreter) {
    List<List<FunctionBean>> candidates =
        definition.functions().stream().map(beans::named).toList();
    if (candidates.size() == 1) {
      for (FunctionBean function : candidates.get(0)) {
        run(definition.where(function::existsIn), List.of(function), interpreter);
      }
      return !candidates.get(0).isEmpty();
    }
    boolean unique = candidates.stream().allMatch(named -> named.size() == 1);
    if (unique) {
      run(definition, candidates.stream().map(named -> named.get(0)).toList(), interpreter);
    }
    return unique;
  }

  private void run(
      FunctionDefinition definition, List<FunctionBean> chain, Interpreter interpreter) {
    FunctionBean first = chain.get(0);
    FunctionBean last = chain.get(chain.size() - 1);
    if (first.input().filter(FunctionBean::isStream).isPresent()) {
      topologies.run(definition, chain, interpreter);
      return;
    }
    List<Binding> results =
        IntStream.range(0, last.outputs())
            .mapToObj(index -> binding(definition.output(index), definition))
            .flatMap(Optional::stream)
            .toList();
    Optional<Binding> input =
        binding(definition.input(0), definition).filter(each -> !first.isSupplier());
    Inputs.Listener listener = new Inputs.Listener(first.method(), first.site(), first.input());
    boolean severalInputs = first.input().filter(FunctionBean::isTuple).isPresent();
    if (input.isEmpty() || severalInputs || listener.isReactive()) {
      results.forEach(binding -> outputs.sendAlone(binding, last.site()));
    }
    if (input.isEmpty() && !results.isEmpty()) {
      FlowFact flow =
          facts
              .flows()
              .add(
                  first.site(),
                  FlowFacts.origin(
                      Flow.Kind.PRODUCER,
                      Framework.SPRING_CLOUD_STREAM.displayName(),
                      first.method()));
      results.forEach(binding -> outputs.show(binding, last.site(), flow));
    } else if (input.isPresent() && severalInputs) {
      addGap(first, "it has several inputs");
    } else if (input.isPresent()) {
      inputs.run(
          input.get(),
          listener,
          interpreter,
          scope -> {
            boolean hasResult = call(chain, scope, new FunctionRoots(interpreter));
            if (results.size() < last.outputs()) {
              note(
                  Grounds.open(
                      Grounds.Doubt.LOSS_AND_DUPLICATE,
                      last.site(),
                      "The function's result goes to another broker.",
                      "Review the guarantees of that binder."));
            }
            for (Binding binding : results) {
              if (listener.isReactive()) {
                outputs.show(binding, last.site(), facts.flows().running().orElseThrow());
              } else if (hasResult) {
                outputs.sendResult(binding, last.site(), last.frame(List.of(scope)));
              }
            }
          });
    }
  }

  private Optional<Binding> binding(String name, FunctionDefinition definition) {
    return binders.binding(name, Optional.empty(), definition.profiles());
  }

  /** Returns whether the functions can return anything but null, for which nothing is sent. */
  private boolean call(List<FunctionBean> chain, Frame.EnclosingScope scope, FunctionRoots roots) {
    List<Frame.EnclosingScope> scopes = List.of(scope);
    AtomicBoolean onlyNull = new AtomicBoolean();
    roots.run(
        chain.get(0).method(),
        scopes,
        (state, engine) -> {
          AbstractValue value = argument(chain.get(0), state, engine);
          for (FunctionBean function : chain) {
            AbstractValue code = function.obtain(roots, state, engine);
            if (!state.isCode(code)) {
              addGap(function, "it could not be traced to its code");
              note(function.unseenCode());
            }
            function
                .frame(scopes)
                .method()
                .ifPresent(method ->
                    facts
                        .flows()
                        .running()
                        .ifPresent(flow -> flow.reaches(method.declaration().site())));
            value =
                engine.run(
                    code,
                    List.of(typed(value, function.input())),
                    state,
                    function.frame(scopes),
                    Engine.Timing.IN_PLACE);
          }
          onlyNull.set(value instanceof AbstractValue.Null);
          return value;
        });
    return !onlyNull.get();
  }

  /** The container emits each record into the input of a reactive function on its own thread. */
  private static AbstractValue argument(FunctionBean function, State state, Engine engine) {
    Optional<JavaType> publisher = function.input().filter(FunctionBean::isPublisher);
    if (publisher.isEmpty()) {
      return ListenerCalls.received(function.input(), state);
    }
    AbstractValue record =
        ListenerCalls.received(publisher.get().arguments().stream().findFirst(), state);
    Invocation just =
        new Invocation(
            function.site(),
            Optional.of(FLUX),
            Optional.empty(),
            "just",
            List.of(record),
            state,
            function.frame(List.of()),
            engine);
    return new CompositeSemantics(engine.semantics(LibrarySemantics.class))
        .call(just)
        .orElseGet(AbstractValue::opaque);
  }

  /** A lambda does not state the type of its parameter. */
  private static AbstractValue typed(AbstractValue value, Optional<JavaType> type) {
    return value instanceof AbstractValue.Opaque opaque && type.isPresent()
        ? new AbstractValue.Opaque(type, opaque.sources())
        : value;
  }

  private void note(Grounds grounds) {
    facts.flows().running().ifPresent(flow -> flow.note(grounds));
  }

  private void addGap(FunctionBean function, String cause) {
    facts.addGap(
        new CoverageGap(
            function.site(),
            CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
            "Function '%s' was not checked: %s.".formatted(function.method().displayName(), cause),
            "Review its delivery guarantees manually."));
  }
}
