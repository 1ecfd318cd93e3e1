package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds to the trace what no framework owns: threads, futures, plain clients and entity changes. */
record TraceSemantics(FactCollector facts) implements CallObserver {

  private static final Set<String> REPOSITIONS = Set.of("seek", "commitSync", "commitAsync");

  private static final Set<String> ACKNOWLEDGMENTS =
      Set.of("acknowledge", "basicAck", "deleteMessage");

  @Override
  public boolean knowsType(String qualifiedName) {
    return EntityChanges.ENTITY.contains(qualifiedName);
  }

  @Override
  public List<FlowTracker> trackers() {
    return List.of(new EntityChanges(facts));
  }

  @Override
  public void observe(Invocation call) {
    facts
        .trace()
        .startedBy(
            call.frame().detachments() + 1,
            forkKind(call)
                .map(kind -> new Fork(call.site(), kind, call.derivedResult().sources())));
    operation(call).ifPresent(operation -> facts.trace().add(operation, call));
  }

  private static Optional<Fork.Kind> forkKind(Invocation call) {
    String method = call.method();
    if (call.isOn(LibraryTypes.ONE_THREAD)) {
      return Optional.of(Fork.Kind.ORDERED_TASK);
    } else if (LibraryMethod.STARTS_TASK.has(method)
        || method.equals("sendAsync")
        || method.equals("subscribe")
        || call.creates("java.lang.Thread")
        || ThreadApi.makesThread(call.typeName(), method)
        || (LibraryMethod.SUBMITS.has(method) && LibraryTypes.isExecutor(call.typeName()))) {
      return Optional.of(Fork.Kind.TASK);
    }
    return LibraryMethod.CALLS_BACK.has(method)
        ? Optional.of(Fork.Kind.CALLBACK)
        : Optional.empty();
  }

  private Optional<Operation> operation(Invocation call) {
    if (mayWait(call) || hasUnseenCallback(call)) {
      return Optional.of(Operation.Basic.WAIT);
    } else if (facts.trace().delivery().isPresent() && Ports.isCommand(call)) {
      return Optional.of(Operation.Basic.OTHER_EFFECT);
    } else if (REPOSITIONS.contains(call.method())) {
      return Optional.of(Operation.Basic.REPOSITION);
    } else if (ACKNOWLEDGMENTS.contains(call.method())
        && LibraryName.OTHER_BROKER_TYPE.matches(call.typeName())) {
      return Optional.of(Operation.Basic.ACKNOWLEDGE_OTHER_BROKER);
    } else if (call.method().equals("send") && KafkaTypes.isProducer(call.type())) {
      Value topic = KafkaClientSemantics.topicOf(call.argumentOrOpaque(0), call.state());
      return Optional.of(
          new Operation.Send(
              topic,
              call.receiver().flatMap(AbstractValue::onlyObject).flatMap(facts::client),
              Optional.empty()));
    }
    return Optional.empty();
  }

  /** A receiver of unknown type may be a future, unless it is asked for an element. */
  private static boolean mayWait(Invocation call) {
    boolean lookup = call.method().equals("get") && call.arguments().size() == 1;
    return (call.method().equals("close") && ThreadApi.waitsOnClose(call.typeName()))
        || (isWait(call.method()) && !lookup && Guess.AWAITABLE_TYPE.matches(call.typeName()));
  }

  private static boolean isWait(String method) {
    return LibraryMethod.JOINS.has(method)
        || LibraryMethod.AWAITS_TASKS.has(method)
        || LibraryMethod.INVOKES_TASKS.has(method)
        || ReactiveOperator.ofReactor(method).blocks()
        || Set.of("take", "isDone", "isCompletedExceptionally").contains(method);
  }

  /** Only lambdas and method references are run, so a callback object may deal with a failure. */
  private static boolean hasUnseenCallback(Invocation call) {
    return (call.method().equals("addCallback") || call.method().equals("whenComplete"))
        && call.arguments().stream()
            .filter(callback -> call.state().object(callback, Closure.class).isEmpty())
            .map(callback -> call.state().object(callback, Instance.class))
            .anyMatch(callback -> callback.filter(object -> onlyLogs(object.type())).isEmpty());
  }

  private static boolean onlyLogs(TypeSymbol callback) {
    return callback.lineage().stream()
        .allMatch(type ->
            type.declaration().methods().stream()
                .filter(method -> !method.isConstructor() && !method.isStatic())
                .allMatch(method -> InertCode.isInertMethod(method, type)));
  }
}
