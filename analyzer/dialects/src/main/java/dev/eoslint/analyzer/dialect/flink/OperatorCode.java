package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs the functions that the application gives to operators, as a task manager would. */
final class OperatorCode {

  private static final String RECORD = "org.apache.kafka.clients.producer.ProducerRecord";

  private static final Set<String> PER_RECORD = ApiTables.names("flink-record-methods");

  /** The operators whose functions take two arguments. */
  private static final Set<String> BINARY =
      Set.of("flatMap", "reduce", "orderedWait", "unorderedWait");

  private static final int MOST_ARGUMENTS = 4;
  private static final int MOST_FLOWS = 12;

  private int tasks;

  /** A serializer at work, with the topics of the records that it has created. */
  private record Serializing(List<AbstractValue> topics) implements Frame.WatchedScope {}

  /** Returns what the functions among the arguments of {@code operator} do for each record. */
  List<PipelineFact> run(Invocation operator, Site site, List<Node> inputs) {
    List<PipelineFact> all = new ArrayList<>();
    for (int id : operator.givenObjects()) {
      State state = operator.state();
      if (state.object(id, Closure.class).isPresent()
          || state.object(id, Instance.class).isPresent()) {
        for (Frame frame : framesIn(Node.flowsOf(inputs), site, operator)) {
          PipelineFact processing = new PipelineFact(site, Optional.empty(), frame.path());
          processing.runBy(Framework.FLINK);
          Invocation task = operator.with(state.fork());
          // Other operators also take objects that get no records, such as a watermark strategy.
          if (run(new AbstractValue.Reference(id), task, frame.inScope(processing))
              || !Set.of("addSink", "sinkTo").contains(operator.method())) {
            all.add(processing);
          }
        }
      }
    }
    return all;
  }

  /** Code belongs to one flow, so it runs once for each. */
  private List<Frame> framesIn(List<FlowFact> flows, Site site, Invocation operator) {
    flows.stream()
        .skip(MOST_FLOWS)
        .forEach(flow ->
            flow.leavesOpen(
                site,
                "This operator has more than %d sources, and was followed only for the first."
                    .formatted(MOST_FLOWS),
                "Review the operator yourself."));
    return flows.isEmpty()
        ? List.of(onTaskManager(operator))
        : flows.stream()
            .limit(MOST_FLOWS)
            .map(flow -> newTask(site, operator).inScope(flow))
            .toList();
  }

  /** Each run has a path of its own, or it would pass for a repetition of an earlier one. */
  private Frame newTask(Site site, Invocation operator) {
    return onTaskManager(operator)
        .via(new CallStep(site, "task " + ++tasks, TargetChoice.ONLY, Optional.empty()));
  }

  private static Frame onTaskManager(Invocation call) {
    return call.frame().outOfLoops().elsewhere();
  }

  /** Returns whether the code that gets the records is seen. */
  private static boolean run(AbstractValue function, Invocation task, Frame frame) {
    Optional<Closure> closure = task.state().object(function, Closure.class);
    if (closure.isPresent()) {
      int arity = BINARY.contains(task.method()) ? 2 : 1;
      int count = closure.get().code() instanceof Expression.Lambda ? MOST_ARGUMENTS : arity;
      task.engine().run(function, records(count, task), task.state(), frame, Timing.IN_PLACE);
      return true;
    }
    Frame startup = onTaskManager(task).inScope(new Frame.Startup());
    invoke(function, Set.of("open"), task, startup);
    boolean seen = !invoke(function, PER_RECORD, task, frame).isEmpty();
    // A checkpoint waits for the flush of a writer. What a committer does after it is not known.
    for (AbstractValue writer : invoke(function, Set.of("createWriter"), task, startup)) {
      seen |= !invoke(writer, Set.of("write"), task, frame).isEmpty();
      invoke(writer, Set.of("flush"), task, frame);
    }
    return seen
        && task.state().objects(function, Instance.class).stream()
            .flatMap(sink -> sink.type().declaration().methods().stream())
            .noneMatch(method -> method.name().equals("createCommitter"));
  }

  /** Returns the topics of the records that a serializer of the application creates. */
  List<AbstractValue> topicsWrittenBy(AbstractValue serializer, Invocation call) {
    Serializing scope = new Serializing(new ArrayList<>());
    Invocation task = call.with(call.state().fork());
    Frame frame = onTaskManager(call).inScope(scope);
    if (task.state().object(serializer, Closure.class).isPresent()) {
      task.engine()
          .run(serializer, records(MOST_ARGUMENTS, task), task.state(), frame, Timing.IN_PLACE);
    }
    invoke(serializer, Set.of("serialize"), task, frame);
    return scope.topics().stream().map(Scalars::textOf).distinct().toList();
  }

  void observe(Invocation call) {
    if (call.creates(RECORD)) {
      for (Frame.EnclosingScope scope : call.frame().scopes()) {
        if (scope instanceof Serializing serializing) {
          call.argument(0).ifPresent(serializing.topics()::add);
        }
      }
    }
  }

  /** Calls the methods with one of these names, and returns their results. */
  private static List<AbstractValue> invoke(
      AbstractValue object, Set<String> names, Invocation task, Frame frame) {
    List<AbstractValue> results = new ArrayList<>();
    for (Instance instance : task.state().objects(object, Instance.class)) {
      for (String name : new TreeSet<>(names)) {
        for (int count = 1; count <= MOST_ARGUMENTS; count++) {
          for (MethodSymbol method : instance.type().methods(name, count)) {
            if (method.declaration().body().isPresent() && task.state().isReachable()) {
              Site site = method.declaration().nameSite();
              results.add(
                  task.engine()
                      .invoke(method, object, records(count, task), task.state(), frame, site));
            }
          }
        }
      }
    }
    return results;
  }

  /** Returns arguments whose data comes from a record. */
  private static List<AbstractValue> records(int count, Invocation task) {
    int record =
        task.state()
            .allocate(
                new LibraryObject(
                    JavaType.library("java.lang.Object"), Optional.empty(), Map.of()));
    return Collections.nCopies(count, AbstractValue.derivedFrom(Set.of(record)));
  }
}
