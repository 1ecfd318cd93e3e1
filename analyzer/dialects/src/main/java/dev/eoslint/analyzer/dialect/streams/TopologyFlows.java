package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DroppingHandler;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsHandler;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * States each topology that an execution builds as a flow.
 *
 * <p>Source: KIP-129, {@code StreamsConfig.PROCESSING_GUARANTEE_DOC}.
 */
final class TopologyFlows {

  private static final String GUARANTEE = "processing.guarantee";
  private static final Set<String> SOURCES = Set.of("stream", "table", "globalTable");

  private final FactCollector facts;
  private final ModuleContext module;
  private final Deferred<Boolean> namesExactlyOnce;
  private final Map<Build, Topology> topologies = new LinkedHashMap<>();
  private final Map<Build, List<ClientFact>> applications = new LinkedHashMap<>();
  private final Map<Build, Site> unloggedStores = new LinkedHashMap<>();

  /** The builds that have done more than to hand out a source. */
  private final Set<Build> used = new HashSet<>();

  private Build current = new Build(-1, 0);

  /** The code from one new builder to the next. Streams do not tell which builder they are of. */
  private record Build(int execution, int number) {}

  private record Topology(FlowFact flow, List<StreamsFacts.Output> outputs) {}

  TopologyFlows(ModuleContext module) {
    this.module = module;
    this.namesExactlyOnce = new Deferred<>(() -> namesExactlyOnce(module.project()));
    this.facts = module.facts();
  }

  private Build build() {
    if (current.execution() != facts.execution()) {
      current = new Build(facts.execution(), 0);
    }
    return current;
  }

  /** Says that code creates a builder or an empty topology. */
  void begin() {
    if (topologies.containsKey(build())) {
      current = new Build(current.execution(), current.number() + 1);
    }
  }

  /** Code can build all its topologies before it configures any. */
  private List<ClientFact> runnersOf(Build build) {
    return applications.containsKey(build)
        ? applications.get(build)
        : applications.entrySet().stream()
            .filter(each -> each.getKey().execution() == build.execution())
            .flatMap(each -> each.getValue().stream())
            .toList();
  }

  /** Says that the current execution configures {@code application}. */
  void configured(ClientFact application) {
    applications.computeIfAbsent(build(), first -> new ArrayList<>()).add(application);
  }

  /** Says that the current execution extends a topology that a framework has begun. */
  void start(FlowFact flow, List<StreamsFacts.Output> outputs) {
    used.add(build());
    topologies.put(build(), new Topology(flow, new ArrayList<>(outputs)));
  }

  /** Notes a call that adds to a topology, and returns the flow of that topology. */
  FlowFact extend(String type, Invocation call) {
    Topology topology = topologies.computeIfAbsent(build(), first -> create(call));
    FlowFact flow = topology.flow();
    call.frame().method().ifPresent(method -> flow.reaches(method.declaration().site()));
    sources(type, call).forEach(flow::reads);
    if (!handsOutSource(call)) {
      used.add(build());
    }
    sink(type, call)
        .ifPresent(topic -> topology.outputs().add(new StreamsFacts.Output(call.site(), topic)));
    if (call.calls(StreamsTypes.STREAM, "through")) {
      call.argument(0).ifPresent(topic -> flow.reads(topic.asValue()));
    }
    if (functionOf(call).filter(function -> function.references().isEmpty()).isPresent()) {
      flow.noteUnseenWork(unseenCode(call));
    }
    return flow;
  }

  /**
   * A getter of a stream is only an entry point because no code that builds a topology calls it.
   */
  private static boolean handsOutSource(Invocation call) {
    boolean onlyRepartitions =
        Set.of("repartition", "toTable", "toStream").contains(call.method())
            || call.argumentAs(0, HeapObject.Closure.class)
                .filter(it ->
                    it.code() instanceof Expression.MethodReference same
                        && same.name().equals("pair"))
                .isPresent();
    return (SOURCES.contains(call.method()) || onlyRepartitions)
        && call.frame().entered().stream()
            .limit(1)
            .anyMatch(root ->
                root.declaration().annotations().isEmpty()
                    && StreamsTypes.isUnderConstruction(root.returnType().name()));
  }

  /** Returns the argument that must be a function or a supplier of processors, if there is one. */
  static Optional<AbstractValue> functionOf(Invocation call) {
    return call.calls(StreamsTypes.TOPOLOGY, "addProcessor")
        ? call.argument(1)
        : call.argument(0)
            .filter(first -> LibraryName.STREAMS_OPERATOR_WITH_CODE.matches(call.method()));
  }

  /** Before Kafka Streams 1.0, tables had {@code to} as well, and serdes came before the topic. */
  private static Optional<Value> sink(String type, Invocation call) {
    if (call.method().equals("to") && call.arguments().size() > 2) {
      return call.lastArgument().map(AbstractValue::asValue);
    }
    return (call.method().equals("to")
            ? Optional.of(0)
            : StreamsTypes.topicArgument(type, call.method()))
        .flatMap(call::argument)
        .map(AbstractValue::asValue);
  }

  /** Code that builds a topology can add to it in a call that the engine does not follow. */
  void notFollowed(UnfollowedCall call) {
    boolean onUnknownStream =
        call.type().isEmpty()
            && namesStreams(call.frame().type())
            && (LibraryName.STREAMS_OPERATOR_WITH_CODE.matches(call.method())
                || call.method().equals("to"));
    boolean getsStream =
        call.arguments().stream()
                .flatMap(argument -> argument.typeIfOpaque().stream())
                .map(JavaType::name)
                .anyMatch(StreamsTypes::isUnderConstruction)
            && call.type()
                .filter(type ->
                    type.name().startsWith("java.") || type.name().startsWith("org.apache.kafka."))
                .isEmpty()
            && !Reporting.isReport(call.method());
    Topology topology = topologies.get(build());
    if (topology != null && !call.frame().isIn(FlowFact.class) && (onUnknownStream || getsStream)) {
      topology
          .flow()
          .noteUnseenWork(
              Grounds.open(
                  Doubt.LOSS_AND_DUPLICATE,
                  call.site(),
                  "What %s() adds to the topology is not followed.".formatted(call.method()),
                  "Assign the stream to a variable of type KStream, and build the topology in the sources."));
    }
  }

  /**
   * Elsewhere, a {@code filter} or {@code map} of an unknown type is one of the JDK or another
   * library.
   */
  private static boolean namesStreams(TypeSymbol type) {
    return type.file().imports().stream()
        .anyMatch(each -> each.name().startsWith("org.apache.kafka.streams"));
  }

  /** Says that the current execution turns off the changelog of a state store. */
  void disablesChangelog(Site call) {
    unloggedStores.putIfAbsent(build(), call);
  }

  private static Grounds withoutChangelog(Site call) {
    return Grounds.open(
        Doubt.DUPLICATE,
        call,
        "A state store has no changelog, so a crash loses state that the output may depend on.",
        "Keep the changelog of the store.");
  }

  void givenUp(MethodSymbol root) {
    Optional.ofNullable(topologies.get(build()))
        .ifPresent(topology -> topology.flow().note(FlowFacts.givenUp(root)));
  }

  /** Returns the gap for a function or processor whose code is not known. */
  static Grounds unseenCode(Invocation call) {
    return Grounds.open(
        Grounds.GapKind.UNSEEN_CODE,
        Doubt.LOSS_AND_DUPLICATE,
        call.site(),
        "The function given to %s() could not be traced to its code and may have a side effect."
            .formatted(call.method()),
        "Pass a lambda, or an object that is created in the sources.");
  }

  private Topology create(Invocation call) {
    String file = call.frame().type().displayName();
    Flow.Origin origin =
        call.frame()
            .method()
            .map(method -> FlowFacts.origin(Flow.Kind.TOPOLOGY, "Kafka Streams", method))
            .orElseGet(() ->
                new Flow.Origin(
                    Flow.Kind.TOPOLOGY,
                    "Kafka Streams",
                    call.frame().type().qualifiedName(),
                    file,
                    call.site()));
    return new Topology(facts.flows().add(call.site(), origin), new ArrayList<>());
  }

  private static Stream<Value> sources(String type, Invocation call) {
    Stream<AbstractValue> topics = Stream.empty();
    if (type.equals(StreamsTypes.BUILDER) && SOURCES.contains(call.method())) {
      topics = call.argument(0).stream();
    } else if (call.calls(StreamsTypes.OLD_BUILDER, "stream")) {
      topics = call.lastArgument().stream();
    } else if (type.equals(StreamsTypes.TOPOLOGY) && call.method().equals("addSource")) {
      topics = call.arguments().stream().filter(AbstractValue.Scalar.class::isInstance).skip(1);
    }
    return topics
        .flatMap(topic ->
            call.state()
                .object(topic, HeapObject.Sequence.class)
                .map(list -> list.elements().stream())
                .orElseGet(() -> Stream.of(topic)))
        .map(AbstractValue::asValue);
  }

  /** States the guarantees, now that the applications of configuration files are known too. */
  void finish() {
    if (!used.isEmpty()) {
      // A flow without claims is not listed.
      topologies.keySet().retainAll(used);
    }
    topologies.forEach((build, topology) ->
        Optional.ofNullable(unloggedStores.get(build))
            .ifPresent(call -> topology.flow().note(withoutChangelog(call))));
    List<ClientFact> bound =
        topologies.keySet().stream().flatMap(build -> runnersOf(build).stream()).toList();
    List<ClientFact> all = bestSeen(facts.streams().applications());
    // Where one place creates all applications, it also runs the topologies that are built apart.
    boolean onePlace = all.stream().map(ClientFact::creation).distinct().count() == 1;
    List<ClientFact> free =
        all.stream()
            .filter(each ->
                onePlace
                    || bound.stream().noneMatch(other -> other.creation().equals(each.creation())))
            .toList();
    topologies.forEach((build, topology) -> {
      List<ClientFact> own = runnersOf(build);
      if (own.isEmpty()) {
        free.forEach(each ->
            topology.flow().assumes(each.creation(), "The topology runs with this configuration."));
      }
      state(topology, own.isEmpty() ? free : own);
    });
  }

  /** An execution that saw nothing of a configuration adds nothing to one that saw some of it. */
  private static List<ClientFact> bestSeen(List<ClientFact> applications) {
    Set<Site> seen =
        applications.stream()
            .filter(TopologyFlows::hasSettings)
            .map(ClientFact::creation)
            .collect(Collectors.toSet());
    return applications.stream()
        .filter(each -> hasSettings(each) || !seen.contains(each.creation()))
        .toList();
  }

  private static boolean hasSettings(ClientFact application) {
    return application.configs().stream().anyMatch(config -> !config.settings().isEmpty());
  }

  private Stream<StreamsHandler> handlers(ClientFact runner) {
    KafkaVersion version = module.versions().at(runner.creation());
    List<DroppingHandler> dropping = facts.streams().droppingHandlers();
    return runner.configs().stream()
        .flatMap(config -> StreamsHandler.in(config, module.keys(), version, dropping).stream());
  }

  private void state(Topology topology, List<ClientFact> runners) {
    FlowFact flow = topology.flow();
    List<ClientConfig> configs =
        runners.stream().flatMap(runner -> runner.configs().stream()).toList();
    Site creation = runners.stream().map(ClientFact::creation).findFirst().orElse(flow.entry());
    configs.forEach(config -> config.settings().forEach(setting -> flow.reaches(setting.site())));
    SettingValue guarantee = SettingValue.assuming(configs, GUARANTEE, "at_least_once", creation);
    boolean exactlyOnce = guarantee.is("exactly_once", "exactly_once_beta", "exactly_once_v2");
    Site site = guarantee.site();
    if (exactlyOnce) {
      flow.state(
          Claim.Commit.IN_TRANSACTION,
          site,
          "With %s=%s, offsets, state and output are committed in one transaction."
              .formatted(GUARANTEE, guarantee.text().orElseThrow()));
      StreamsSettings.stateInput(flow, configs, site);
      flow.note(StreamsSettings.rejected(configs, module.versions().shownAt(creation)));
    } else if (guarantee.is("at_least_once")) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "With %s=at_least_once, offsets are committed after the output is flushed."
              .formatted(GUARANTEE));
      flow.note(StreamsSettings.acknowledgments(configs));
    } else if (guarantee.text().isPresent()) {
      flow.leavesOpen(
          site,
          "Kafka Streams rejects this value of %s.".formatted(GUARANTEE),
          "Set it to %s or at_least_once.".formatted(module.versions().exactlyOnceAt(site)),
          "invalid-guarantee-value");
    } else {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "With any %s, no offset is committed before its output.".formatted(GUARANTEE));
      flow.assumes(site, "%s has the weaker of its values, at_least_once.".formatted(GUARANTEE));
      flow.note(StreamsSettings.acknowledgments(configs));
    }
    if (!exactlyOnce && !topology.outputs().isEmpty()) {
      runners.forEach(
          it -> flow.note(StreamsSettings.oldDefault(it, module.versions().at(it.creation()))));
    }
    flow.note(guarantee.caveats(Doubt.DUPLICATE));
    if (configs.isEmpty() || !configs.stream().allMatch(ClientConfig::complete)) {
      flow.assumes(
          creation,
          "No setting from outside the sources lowers acks or names a handler that drops records.");
    }
    StreamsSettings.stateFailures(flow, runners.stream().flatMap(this::handlers).toList(), site);
    for (StreamsFacts.Output output : topology.outputs()) {
      flow.writes(
          output.site(),
          output.topic(),
          Optional.empty(),
          exactlyOnce ? Claim.Confirmation.IN_TRANSACTION : Claim.Confirmation.AWAITED,
          "Kafka Streams writes this output before it commits the input.");
    }
  }

  /** Returns the frame in which Kafka Streams runs a function that it gets in {@code builder}. */
  Frame frameOfStep(Frame builder) {
    return namesExactlyOnce.get()
        ? builder.elsewhere().inScope(new KafkaTransactions.Topology())
        : builder.elsewhere();
  }

  private static boolean namesExactlyOnce(JavaProject project) {
    return Stream.of(FileKind.JAVA, FileKind.PROPERTIES, FileKind.YAML)
        .flatMap(kind -> project.sources().mattering(kind).stream())
        .map(project::contentOf)
        .anyMatch(text -> text.contains("exactly_once") || text.contains("EXACTLY_ONCE"));
  }
}
