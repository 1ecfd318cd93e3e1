package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.MethodReferences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * {@code StreamsBuilder}, {@code Topology}, {@code KStream} and the like: the functions and
 * processors that they are given run for each record, on the threads of Kafka Streams.
 */
record TopologyCode(StreamsFacts facts, TopologyFlows flows) {

  private static final String RECORDS = "records of Kafka Streams";

  /** How many arguments the functions of a method take, where that is not two. */
  private static final Map<String, List<Integer>> ARITIES =
      Map.of(
          "mapValues", List.of(1, 2),
          "flatMapValues", List.of(1, 2),
          "aggregate", List.of(0, 3),
          "to", List.of(3),
          "join", List.of(1, 2, 3),
          "leftJoin", List.of(1, 2, 3),
          "outerJoin", List.of(2, 3));

  private static final List<String> FUNCTION_METHODS = List.of("apply", "test", "extract");
  private static final List<String> PROCESSOR_METHODS = List.of("init", "process", "transform");
  private static final int MOST_ARGUMENTS = 3;

  Optional<AbstractValue> call(String type, Invocation invocation) {
    if (type.equals(StreamsTypes.BRANCHED)) {
      return branched(invocation);
    } else if (StreamsTypes.isContext(type) && invocation.method().equals("schedule")) {
      punctuate(invocation);
      return Optional.of(AbstractValue.opaque());
    } else if (!StreamsTypes.takesCode(type)) {
      return ChangingValues.pair(invocation);
    } else if (invocation.method().equals("<init>")) {
      flows.begin();
      return Optional.of(AbstractValue.ofType(JavaType.library(type)));
    }
    noteOutput(type, invocation);
    Invocation call = withBeans(invocation);
    FlowFact flow = flows.extend(type, call);
    String operator = JavaType.library(type).simpleName() + "." + invocation.method();
    ChangingValues changing = new ChangingValues(call);
    for (AbstractValue argument : call.arguments()) {
      if (isCode(argument, call.state())) {
        run(argument, operator, flow, call, changing);
      }
    }
    return Optional.of(changing.onto(StreamsTypes.result(type, invocation.method())));
  }

  /** A function that is injected or set later is known by its class, until it is constructed. */
  private static Invocation withBeans(Invocation call) {
    Optional<AbstractValue> function = TopologyFlows.functionOf(call);
    List<AbstractValue> arguments =
        call.arguments().stream()
            .map(argument ->
                argument
                    .typeIfOpaque()
                    .flatMap(JavaType::symbol)
                    .filter(type -> isFunctionClass(type, function.equals(Optional.of(argument))))
                    .map(type -> call.engine().singleton(type, call.state()))
                    .orElse(argument))
            .toList();
    return new Invocation(
        call.site(),
        call.type(),
        call.receiver(),
        call.method(),
        arguments,
        call.state(),
        call.frame(),
        call.engine());
  }

  private static boolean isFunctionClass(TypeSymbol type, boolean mustBeFunction) {
    return type.isConcreteClass()
        && (mustBeFunction
            || type.superTypeNames().stream()
                .anyMatch(name -> name.startsWith("org.apache.kafka.streams.")));
  }

  private void noteOutput(String type, Invocation invocation) {
    StreamsTypes.topicArgument(type, invocation.method())
        .flatMap(invocation::argument)
        .filter(AbstractValue.Scalar.class::isInstance)
        .ifPresent(
            topic -> facts.addOutput(new StreamsFacts.Output(invocation.site(), topic.asValue())));
  }

  /** What is given to a branch builds a part of the topology now. */
  private static Optional<AbstractValue> branched(Invocation invocation) {
    invocation
        .argument(0)
        .filter(argument -> isCode(argument, invocation.state()))
        .ifPresent(builder ->
            invocation.run(
                builder,
                List.of(AbstractValue.ofType(JavaType.library(StreamsTypes.STREAM))),
                Timing.IN_PLACE));
    return Optional.of(AbstractValue.opaque());
  }

  private static boolean isCode(AbstractValue argument, State state) {
    return !state.objects(argument, Closure.class).isEmpty()
        || !state.objects(argument, Instance.class).isEmpty();
  }

  private void run(
      AbstractValue code,
      String operator,
      FlowFact flow,
      Invocation invocation,
      ChangingValues changing) {
    PipelineFact processing =
        new PipelineFact(invocation.site(), Optional.empty(), invocation.frame().path());
    facts.addStep(operator, processing);
    Place place =
        new Place(
            invocation,
            invocation.state().fork(),
            flows.frameOfStep(invocation.frame()).inScope(flow).inScope(processing),
            changing);
    boolean seen;
    if (LibraryName.PROCESSOR_SUPPLIER_METHOD.matches(invocation.method())) {
      AbstractValue processor = supplied(code, place);
      seen = isSeen(processor, List.of("process", "transform"), place.state());
      runProcessor(processor, place);
    } else {
      seen = isSeen(code, FUNCTION_METHODS, place.state());
      runFunction(code, ARITIES.getOrDefault(invocation.method(), List.of(2)), place);
    }
    if (!seen && TopologyFlows.functionOf(invocation).equals(Optional.of(code))) {
      flow.noteUnseenWork(TopologyFlows.unseenCode(invocation));
    }
  }

  /** An object of the project can inherit the method that gets the records from a library. */
  private static boolean isSeen(AbstractValue code, List<String> methods, State state) {
    return !code.references().isEmpty()
        && state.objects(code, Instance.class).stream()
            .allMatch(object ->
                object.type().lineage().stream()
                    .flatMap(type -> type.declaration().methods().stream())
                    .anyMatch(each -> methods.contains(each.name()) && each.body().isPresent()));
  }

  /** Where code of a topology runs. */
  private record Place(Invocation invocation, State state, Frame frame, ChangingValues changing) {

    AbstractValue run(AbstractValue code, List<AbstractValue> arguments) {
      AbstractValue result =
          invocation.engine().run(code, arguments, state, frame, Timing.IN_PLACE);
      changing.returned(result, state);
      return result;
    }

    /** Returns arguments that come from a record. */
    List<AbstractValue> records(int count) {
      return changing.arguments(
          Collections.nCopies(count, AbstractValue.derivedFrom(new TreeSet<>(Set.of(id())))),
          state);
    }

    private int id() {
      return state
          .singleton(RECORDS)
          .orElseGet(() -> {
            int fresh =
                state.allocate(
                    new LibraryObject(
                        JavaType.library(StreamsTypes.RECORD), Optional.empty(), Map.of()));
            state.rememberSingleton(RECORDS, fresh);
            return fresh;
          });
    }

    /** Calls the methods of {@code object} that are called one of {@code names}. */
    AbstractValue call(AbstractValue object, Instance instance, List<String> names) {
      AbstractValue result = AbstractValue.opaque();
      for (String name : names) {
        for (int count = 0; count <= MOST_ARGUMENTS; count++) {
          for (MethodSymbol method : instance.type().methods(name, count)) {
            if (method.declaration().body().isPresent()) {
              result =
                  invocation
                      .engine()
                      .invoke(
                          method,
                          object,
                          records(count),
                          state,
                          frame,
                          method.declaration().nameSite());
              changing.returned(result, state);
            }
          }
        }
      }
      return result;
    }
  }

  private static AbstractValue supplied(AbstractValue supplier, Place place) {
    Optional<Instance> instance = place.state().object(supplier, Instance.class);
    return instance.isPresent()
        ? place.call(supplier, instance.get(), List.of("get"))
        : place.run(supplier, List.of());
  }

  private static void runProcessor(AbstractValue processor, Place place) {
    for (int id : processor.references()) {
      AbstractValue each = new AbstractValue.Reference(id);
      Optional<Instance> instance = place.state().object(each, Instance.class);
      if (instance.isPresent()) {
        place.call(each, instance.get(), PROCESSOR_METHODS);
      } else if (place.state().object(each, Closure.class).isPresent()) {
        place.run(each, place.records(1));
      }
    }
  }

  private static void runFunction(AbstractValue function, List<Integer> arities, Place place) {
    for (int id : function.references()) {
      AbstractValue each = new AbstractValue.Reference(id);
      Optional<Instance> instance = place.state().object(each, Instance.class);
      Optional<Closure> closure = place.state().object(each, Closure.class);
      if (instance.isPresent()) {
        place.call(each, instance.get(), FUNCTION_METHODS);
      } else if (closure.isPresent() && closure.get().code() instanceof Expression.Lambda lambda) {
        place.run(each, place.records(lambda.parameters().size()));
      } else if (closure.isPresent()) {
        MethodReferences.arities(closure.get(), arities, place.state())
            .forEach(count -> place.run(each, place.records(count)));
      }
    }
  }

  /** A punctuation runs like the processor that schedules it. */
  private static void punctuate(Invocation invocation) {
    if (ConstantNames.areGivenTo(invocation, "WALL_CLOCK_TIME")) {
      String text = "A punctuation that is missed while the task is down need not be made up.";
      invocation
          .frame()
          .innermost(FlowFact.class)
          .ifPresent(flow -> flow.assumes(invocation.site(), text));
    }
    for (AbstractValue argument : invocation.arguments()) {
      if (isCode(argument, invocation.state())) {
        invocation
            .engine()
            .run(
                argument,
                List.of(AbstractValue.opaque()),
                invocation.state().fork(),
                invocation.frame(),
                Timing.IN_PLACE);
      }
    }
  }
}
