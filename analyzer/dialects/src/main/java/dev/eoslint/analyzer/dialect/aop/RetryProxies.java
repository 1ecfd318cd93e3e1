package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.dialect.aop.RetryPolicies.Policy;
import dev.eoslint.analyzer.dialect.aop.RetryPolicies.Recovery;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The annotations that make a proxy call a method again, and the methods that recover. */
public final class RetryProxies implements Adviser, CallObserver, FrameworkModel {
  private final ModuleContext module;
  private final FactCollector facts;
  private final Map<MethodSymbol, List<Policy>> policies = new HashMap<>();
  private final Map<List<Object>, Pending> pending = new LinkedHashMap<>();
  private Optional<Engine> engine = Optional.empty();

  private record Pending(Site annotation, MethodSymbol recovery, Frame frame) {}

  public RetryProxies(ModuleContext module) {
    this.module = module;
    this.facts = module.facts();
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return RetryPolicies.isAnnotation(qualifiedName);
  }

  @Override
  public void observe(Invocation call) {
    if (!pending.isEmpty() && engine.isEmpty()) {
      engine = Optional.of(call.engine());
    }
  }

  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    for (Policy policy : policies(method, frame)) {
      if (new RetryPolicies(method).ownInterceptor().equals(Optional.of(policy.site()))) {
        Event.Attached interceptor =
            new Event.Attached(
                policy.site(),
                "The interceptor of this retry is not followed, and its recoverer can hide a failure.",
                "Use the attributes of @Retryable and a @Recover method.",
                Event.Matters.ALWAYS);
        facts.trace().add(interceptor, method.declaration().site(), frame);
      }
      for (Recovery recovery : policy.recoveries()) {
        pending.putIfAbsent(
            List.of(recovery.method(), frame.path()),
            new Pending(policy.site(), recovery.method(), frame));
      }
    }
    return Optional.empty();
  }

  /** No code calls a recovery method, so it runs here, when no other call is in progress. */
  @Override
  public void executionEnds(State state, Optional<String> exception, Frame frame) {
    if (frame.detachments() > 0 || pending.isEmpty()) {
      return;
    }
    List<Pending> due = List.copyOf(pending.values());
    Optional<Engine> runner = engine;
    pending.clear();
    engine = Optional.empty();
    runner.ifPresent(known -> due.forEach(each -> recover(each, state.fork(), known)));
    pending.clear();
  }

  private static void recover(Pending due, State state, Engine engine) {
    Frame failed = due.frame();
    MethodSymbol recovery = due.recovery();
    int depth = Math.max(0, failed.path().size() - 1);
    Frame caller =
        new Frame(
            failed.type(),
            failed.method(),
            failed.self(),
            failed.path().subList(0, depth),
            failed.entered(),
            failed.loops(),
            failed.conditions(),
            failed.conditionsAroundLoop(),
            failed.scopes(),
            failed.handled(),
            failed.detachments(),
            failed.repeatedElsewhere());
    List<AbstractValue> arguments =
        recovery.declaration().parameters().stream()
            .<AbstractValue>map(
                parameter -> AbstractValue.ofType(recovery.owner().resolve(parameter.type())))
            .toList();
    engine.invoke(
        recovery,
        engine.singleton(recovery.owner(), state),
        arguments,
        state,
        caller.inScope(new Frame.ExceptionHandler(due.annotation())),
        failed.path().isEmpty() ? due.annotation() : failed.path().get(depth).site());
  }

  @Override
  public List<AroundAdvice> around(
      MethodSymbol method, Frame frame, Function<MethodSymbol, Routine> lower) {
    return policies(method, frame).stream().map(policy -> policy.advice(lower)).toList();
  }

  private List<Policy> read(MethodSymbol method) {
    RetryPolicies declared = new RetryPolicies(method);
    return declared.all().stream()
        .map(policy ->
            declared.isDescribedBySettings(policy)
                ? policy.certainIf(
                    RetrySetups.retriesAnyFailure(
                        module.configurations().springEnvironment(), module.project()))
                : policy)
        .toList();
  }

  private List<Policy> policies(MethodSymbol method, Frame frame) {
    List<Policy> all = policies.computeIfAbsent(method, this::read);
    return all.isEmpty() || !CallStack.isSelfInvocation(frame)
        ? all
        : all.stream().filter(Policy::seesSelf).toList();
  }
}
