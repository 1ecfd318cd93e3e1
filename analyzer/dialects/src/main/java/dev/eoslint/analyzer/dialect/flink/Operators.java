package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the graphs of jobs from the calls of the DataStream API. */
final class Operators {

  /** The methods of a stream that do not return one. */
  private static final Set<String> QUERIES =
      Set.of("getId", "getName", "getParallelism", "getType", "getExecutionConfig", "toString");

  private final Environments environments;
  private final SourceBuilders sources;
  private final SinkBuilders sinks;
  private final OperatorCode code;
  private final SourceSites sites;

  private final JdbcSinks jdbc = new JdbcSinks();
  private final Handles<Node> nodes = new Handles<>("node");

  Operators(
      Environments environments,
      SourceBuilders sources,
      SinkBuilders sinks,
      OperatorCode code,
      SourceSites sites) {
    this.environments = environments;
    this.sources = sources;
    this.sinks = sinks;
    this.code = code;
    this.sites = sites;
  }

  Optional<AbstractValue> call(Invocation call) {
    if (FlinkTypes.STREAM_ENVIRONMENTS.contains(call.typeName())) {
      return LibraryName.FLINK_SOURCE_METHOD.matches(call.method())
          ? Optional.of(read(call))
          : Optional.empty();
    } else if (!call.typeName().startsWith(FlinkTypes.STREAMS) || QUERIES.contains(call.method())) {
      return jdbc.call(call);
    }
    JobBuilder job = environments.of(call);
    Site site = sites.lastCall(call);
    List<Node> inputs = inputsOf(call);
    if (LibraryName.FLINK_SINK_METHOD.matches(call.method())) {
      write(job, inputs, site, call);
      return Optional.of(AbstractValue.opaque());
    }
    List<PipelineFact> functions = code.run(call, site, inputs);
    boolean unseen =
        functions.isEmpty() && LibraryName.FLINK_OPERATOR_WITH_CODE.matches(call.method());
    Node operator = job.add(site, inputs, unseen ? new Node.Unseen() : new Node.Runs(functions));
    return Optional.of(valueOf(operator, FlinkTypes.STREAM, call));
  }

  private void write(JobBuilder job, List<Node> inputs, Site site, Invocation call) {
    AbstractValue argument = call.argumentOrOpaque(0);
    List<Sink> toKafka = sinks.all().in(argument, call.state());
    toKafka.forEach(sink -> job.write(sink, inputs, site, toKafka.size() == 1));
    if (Set.of("addSink", "sinkTo").contains(call.method())
        && jdbc.in(argument, call.state()).isEmpty()) {
      noteIfUnknown(job, call);
    }
    List<PipelineFact> others = new ArrayList<>(code.run(call, site, inputs));
    for (Effect effect : jdbc.in(argument, call.state())) {
      PipelineFact processing = new PipelineFact(site, Optional.empty(), List.of());
      processing.add(effect);
      others.add(processing);
      Node.flowsOf(inputs).forEach(flow -> flow.affects(effect, Grounds.NONE));
    }
    if (toKafka.isEmpty() || !others.isEmpty()) {
      job.add(site, inputs, others.isEmpty() ? new Node.Unseen() : new Node.Runs(others));
    }
  }

  /** Returns the operators whose records reach the receiver or an argument of {@code call}. */
  List<Node> inputsOf(Invocation call) {
    List<Node> inputs =
        Stream.concat(call.receiver().stream(), call.arguments().stream())
            .flatMap(value -> nodes.in(value, call.state()).stream())
            .toList();
    return inputs.isEmpty() ? List.of(new Node(call.site(), List.of(), new Node.Unseen())) : inputs;
  }

  AbstractValue valueOf(Node node, String type, Invocation call) {
    return nodes.valueOf(node, type, call);
  }

  private AbstractValue read(Invocation call) {
    JobBuilder job = environments.of(call);
    Site site = sites.lastCall(call);
    List<Node> readers =
        sources.all().in(call.argumentOrOpaque(0), call.state()).stream()
            .map(source -> job.read(source, site))
            .toList();
    if (Set.of("addSource", "fromSource").contains(call.method())) {
      noteIfUnknown(job, call);
    }
    Node.Role role = readers.isEmpty() ? new Node.Unseen() : new Node.Runs(List.of());
    return valueOf(job.add(site, readers, role), FlinkTypes.STREAM, call);
  }

  /**
   * A connector that a library hands out can be one for Kafka if the code that adds it names Kafka.
   */
  private static void noteIfUnknown(JobBuilder job, Invocation call) {
    AbstractValue connector = call.argumentOrOpaque(0);
    Stream<String> names =
        Stream.concat(
            connector.typeIfOpaque().map(JavaType::name).stream(),
            call.frame().type().file().imports().stream().map(JavaFile.Import::name));
    if (connector.references().isEmpty() && names.anyMatch(Guess.KAFKA_NAME::matches)) {
      job.job().addUnknownConnector();
    }
  }
}
