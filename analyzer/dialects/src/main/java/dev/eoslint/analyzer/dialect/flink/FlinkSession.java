package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The Flink dialect at work on one module. */
final class FlinkSession implements DialectSession, LibrarySemantics {

  private static final Set<String> GETTERS = Set.of("get", "getRequired", "getInt", "getLong");

  private final ModuleContext module;
  private final ConnectorVersion version;
  private final OperatorCode code = new OperatorCode();
  private final Environments environments;
  private final SourceBuilders sources;
  private final SinkBuilders sinks;
  private final Operators operators;
  private final Tables tables;
  private final SqlScripts scripts;

  FlinkSession(ModuleContext module) {
    SourceSites sites = new SourceSites(module.project().sources());
    this.module = module;
    this.version = ConnectorVersion.of(module);
    this.scripts = new SqlScripts(module, sites);
    this.environments = new Environments(module.facts(), sites, version);
    this.sources = new SourceBuilders(sites);
    this.sinks = new SinkBuilders(module, sites, code);
    this.operators = new Operators(environments, sources, sinks, code, sites);
    this.tables = new Tables(module, environments, operators, sites);
  }

  @Override
  public List<LibrarySemantics> semantics() {
    return List.of(this);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return FlinkTypes.isKnown(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    if (FlinkTypes.ENUMS.contains(typeName)) {
      return Optional.of(AbstractValue.known(field, site));
    }
    return Optional.ofNullable(Checkpoints.CONSTANTS.get(field))
        .or(() -> Optional.ofNullable(SourceBuilders.CONSTANTS.get(field)))
        .filter(any -> FlinkTypes.OPTIONS.contains(typeName))
        .map(key -> AbstractValue.known(key, site));
  }

  @Override
  public void observe(Invocation call) {
    code.observe(call);
  }

  @Override
  public void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {
    environments.escape(value, state);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.method().equals("key") && call.receiver().flatMap(AbstractValue::text).isPresent()) {
      // Flink's own options are held as their keys.
      return call.receiver();
    } else if (FlinkTypes.OF_CONTEXT.containsKey(call.method()) && isOnContext(call)) {
      return Optional.ofNullable(FlinkTypes.OF_CONTEXT.get(call.method()))
          .map(type -> AbstractValue.ofType(JavaType.library(type)));
    } else if (!call.typeName().startsWith(FlinkTypes.FLINK)) {
      return Optional.empty();
    } else if (FlinkTypes.PARAMETERS.contains(call.typeName())) {
      return parameter(call);
    }
    return sources
        .call(call)
        .or(() -> ConfigOptions.call(call))
        .or(() -> sinks.call(call))
        .or(() -> operators.call(call))
        .or(() -> tables.call(call))
        .or(() -> environments.call(call));
  }

  /** A function inherits the type of its context from Flink, so no import names that type. */
  private static boolean isOnContext(Invocation call) {
    return call.typeName().endsWith("Context")
        && call.frame().entered().stream()
            .flatMap(method -> method.owner().superTypeNames().stream())
            .anyMatch(type -> type.startsWith(FlinkTypes.FLINK));
  }

  /** A parameter of the job is an external value, like an environment variable. */
  private static Optional<AbstractValue> parameter(Invocation call) {
    if (call.receiver().isEmpty()) {
      return call.type().map(AbstractValue::ofType);
    }
    return call.argument(0)
        .flatMap(AbstractValue::text)
        .filter(name -> GETTERS.contains(call.method()))
        .map(name ->
            new Value.External(
                name, call.argument(1).map(AbstractValue::asValue), List.of(call.site())))
        .map(AbstractValue::of);
  }

  @Override
  public void finish() {
    List<JobGraph> jobs = new ArrayList<>(environments.jobs());
    jobs.addAll(scripts.jobs());
    jobs.addAll(unattached(jobs));
    if (!jobs.isEmpty()) {
      Checkpoints checkpoints = new Checkpoints(module, environments.checkpointsUnseenJob());
      jobs.forEach(job -> new JobFacts(job, checkpoints, module.facts()).report());
    }
  }

  /**
   * A source or sink that no job in the sources uses gets one of its own, of which nothing is
   * known.
   */
  private List<JobGraph> unattached(List<JobGraph> jobs) {
    Set<Site> attached = new HashSet<>();
    for (JobGraph job : jobs) {
      for (Node node : job.nodes()) {
        node.as(Node.Reads.class).ifPresent(reads -> attached.add(reads.source().creation()));
        node.as(Node.Writes.class).ifPresent(writes -> attached.add(writes.sink().creation()));
      }
    }
    Stream<Node> readers =
        sources.all().created().stream()
            .filter(source -> !attached.contains(source.creation()))
            .map(this::unattached);
    Stream<Node> writers =
        Stream.concat(
                sinks.all().created().stream(),
                jobs.stream().map(JobGraph::catalog).distinct().flatMap(Catalog::declaredSinks))
            .map(sink -> new Node(sink.creation(), List.of(), new Node.Writes(sink, List.of())));
    return Stream.concat(readers, writers)
        .filter(node -> !attached.contains(node.site()))
        .map(node -> {
          JobGraph job = new JobGraph(node.site(), Optional.empty(), new Catalog(version));
          job.add(node);
          return job;
        })
        .toList();
  }

  private Node unattached(Source source) {
    Site site = source.creation();
    return new Node(
        site,
        List.of(),
        new Node.Reads(source, module.facts().flows().add(site, JobFlows.unnamed(site))));
  }
}
