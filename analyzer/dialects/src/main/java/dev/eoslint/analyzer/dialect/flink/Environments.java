package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.jdk.Durations;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Execution environments, and the objects through which code configures them. */
final class Environments {

  private static final String OPTIONS = "options";
  private static final String JOB = "job";
  private static final String CURRENT = "environment of Flink";
  private static final String FOREIGN = "environment of Flink from outside";

  private static final Set<String> VIEWS =
      Set.of(
          FlinkTypes.CHECKPOINT_CONFIG,
          FlinkTypes.TABLE_CONFIG,
          FlinkTypes.CONFIGURATION,
          FlinkTypes.TABLE_SETTINGS);

  private static final Set<String> SETTERS = Set.of("set", "setString", "setLong", "setInteger");
  private static final Set<String> MERGING =
      Set.of("configure", "addAll", "addConfiguration", "withConfiguration");

  private final FactCollector facts;
  private final SourceSites sites;
  private final ConnectorVersion version;
  private final Handles<JobGraph> jobs = new Handles<>(JOB);
  private boolean checkpointsUnseenJob;

  Environments(FactCollector facts, SourceSites sites, ConnectorVersion version) {
    this.version = version;
    this.facts = facts;
    this.sites = sites;
  }

  List<JobGraph> jobs() {
    return jobs.all();
  }

  /** Returns whether code enables checkpoints on an environment that could be any job's. */
  boolean checkpointsUnseenJob() {
    return checkpointsUnseenJob;
  }

  /** Returns the job of the environment that a call is made on, or else of the one used last. */
  JobBuilder of(Invocation call) {
    State state = call.state();
    AbstractValue environment =
        call.receiver()
            .filter(receiver -> jobOf(receiver, state).isPresent())
            .or(() -> state.singleton(CURRENT).map(AbstractValue.Reference::new))
            .orElseGet(() -> foreign(call));
    environment.onlyObject().ifPresent(id -> state.rememberSingleton(CURRENT, id));
    Frame frame = call.frame();
    return new JobBuilder(
        jobOf(environment, state).orElseThrow(),
        Options.of(environment, OPTIONS, state).orElseThrow(),
        facts.flows(),
        frame.entered().stream()
            .findFirst()
            .map(root -> FlowFacts.origin(Flow.Kind.JOB, Framework.FLINK.displayName(), root))
            .orElseGet(() -> JobFlows.unnamed(call.site())),
        frame.path(),
        !frame.conditions().isEmpty());
  }

  /** Code outside the sources can change the configuration of what it gets. */
  void escape(AbstractValue value, State state) {
    state
        .object(value, LibraryObject.class)
        .filter(object -> object.type().name().startsWith(FlinkTypes.FLINK))
        .flatMap(object -> Options.of(value, OPTIONS, state))
        .ifPresent(options -> options.change(ConfigMap::incomplete));
  }

  Optional<AbstractValue> call(Invocation call) {
    String type = call.typeName();
    boolean environment =
        FlinkTypes.STREAM_ENVIRONMENTS.contains(type)
            || FlinkTypes.TABLE_ENVIRONMENTS.contains(type);
    if (!environment && !VIEWS.contains(type)) {
      return Optional.empty();
    } else if (call.receiver().isEmpty()) {
      return Optional.of(environment ? createEnvironment(call) : createConfiguration(call));
    }
    AbstractValue receiver = call.receiver().get();
    AbstractValue known =
        Options.of(receiver, OPTIONS, call.state()).isPresent() ? receiver : foreign(call);
    Options options = Options.of(known, OPTIONS, call.state()).orElseThrow();
    if (configure(options, call)) {
      checkpointsUnseenJob |=
          isForeign(options, call.state()) && options.setting(Checkpoints.INTERVAL).isPresent();
      return Optional.of(known);
    }
    return switch (call.method()) {
      case "getCheckpointConfig" -> Optional.of(view(FlinkTypes.CHECKPOINT_CONFIG, known, call));
      case "getConfiguration" -> Optional.of(view(FlinkTypes.CONFIGURATION, known, call));
      case "get", "getString", "getValue" -> ConfigOptions.read(options, call);
      case "createStatementSet" -> Optional.of(known);
      case "getConfig" ->
          Optional.of(
              FlinkTypes.TABLE_ENVIRONMENTS.contains(type)
                  ? view(FlinkTypes.TABLE_CONFIG, known, call)
                  : AbstractValue.ofType(
                      JavaType.library(FlinkTypes.FLINK + "api.common.ExecutionConfig")));
      case "execute", "executeAsync" -> {
        of(call).execute();
        yield Optional.of(AbstractValue.opaque());
      }
      default ->
          Optional.of(receiver)
              .filter(
                  any -> call.method().startsWith("set") || call.isOn(FlinkTypes.TABLE_SETTINGS));
    };
  }

  /** Returns whether the call sets options, and sets them. */
  private boolean configure(Options options, Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    if (MERGING.contains(call.method())) {
      options.putAll(configurationOf(first, call.state()));
    } else if (SETTERS.contains(call.method()) && call.arguments().size() == 2) {
      // The options on checkpoints are known by name, so any other constant is not one of them.
      if (!Value.isUnseenConstant(first.asValue())) {
        options.put(
            ConfigOptions.keyOf(first, call),
            Durations.inMilliseconds(call.arguments().get(1), call.state()),
            sites.lastCall(call));
      }
    } else {
      return configureCheckpoints(options, call);
    }
    return true;
  }

  private boolean configureCheckpoints(Options options, Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    switch (call.method()) {
      case "enableCheckpointing", "setCheckpointInterval" -> {
        options.put(Checkpoints.INTERVAL, first, sites.lastCall(call));
        call.argument(1)
            .ifPresent(mode -> options.put(Checkpoints.MODE, mode, sites.lastCall(call)));
      }
      case "disableCheckpointing" ->
          options.put(
              Checkpoints.INTERVAL, AbstractValue.known("0", call.site()), sites.lastCall(call));
      case "setCheckpointingMode", "setCheckpointingConsistencyMode" ->
          options.put(Checkpoints.MODE, first, sites.lastCall(call));
      default -> {
        return false;
      }
    }
    return true;
  }

  /** A table environment on top of a stream environment adds to the same job. */
  private AbstractValue createEnvironment(Invocation call) {
    State state = call.state();
    boolean bridge = call.typeName().endsWith("StreamTableEnvironment");
    AbstractValue base =
        bridge
            ? call.argument(0)
                .filter(first -> jobOf(first, state).isPresent())
                .orElseGet(() -> foreign(call))
            : create(ConfigMap.empty(), call);
    Options options = Options.of(base, OPTIONS, state).orElseThrow();
    call.arguments().stream()
        .skip(bridge ? 1 : 0)
        .filter(argument -> !(argument instanceof AbstractValue.Scalar))
        .forEach(argument -> options.putAll(configurationOf(argument, state)));
    AbstractValue environment = view(call.typeName(), base, call);
    environment.onlyObject().ifPresent(id -> state.rememberSingleton(CURRENT, id));
    return environment;
  }

  private static AbstractValue createConfiguration(Invocation call) {
    ConfigMap content =
        call.argument(0)
            .map(first -> configurationOf(first, call.state()))
            .orElseGet(ConfigMap::empty);
    return Options.holder(call.typeName(), OPTIONS, Options.create(content, call.state()), call);
  }

  private static ConfigMap configurationOf(AbstractValue value, State state) {
    return Options.of(value, OPTIONS, state)
        .map(Options::content)
        .orElseGet(() -> Options.contentOf(value, state));
  }

  private AbstractValue create(ConfigMap configuration, Invocation call) {
    JobGraph job = new JobGraph(call.site(), facts.program(), new Catalog(version));
    return call.newObject(
        FlinkTypes.ENVIRONMENT,
        Map.of(
            OPTIONS,
            Options.create(configuration, call.state()).reference(),
            JOB,
            jobs.valueOf(job, FlinkTypes.ENVIRONMENT, call)));
  }

  /** Returns the object that stands for all environments whose creation is not in the sources. */
  private AbstractValue foreign(Invocation call) {
    State state = call.state();
    if (state.singleton(FOREIGN).isEmpty()) {
      create(ConfigMap.unknown(), call)
          .onlyObject()
          .ifPresent(id -> state.rememberSingleton(FOREIGN, id));
    }
    return new AbstractValue.Reference(state.singleton(FOREIGN).orElseThrow());
  }

  private static boolean isForeign(Options options, State state) {
    return state
        .singleton(FOREIGN)
        .flatMap(id -> Options.of(new AbstractValue.Reference(id), OPTIONS, state))
        .filter(foreign -> foreign.id() == options.id())
        .isPresent();
  }

  /** Returns an object of {@code type} that shares the options and job of {@code base}. */
  private static AbstractValue view(String type, AbstractValue base, Invocation call) {
    LibraryObject object = call.state().object(base, LibraryObject.class).orElseThrow();
    return call.newObject(type, object.attributes());
  }

  private Optional<JobGraph> jobOf(AbstractValue environment, State state) {
    return state
        .attribute(environment, JOB)
        .flatMap(handle -> jobs.in(handle, state).stream().findFirst());
  }
}
