package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.FunctionDefinition;
import dev.eoslint.analyzer.dialect.cloudstream.binding.StreamsBinderSettings;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.streams.BoundTopologies;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DroppingHandler;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The functions of the Kafka Streams binder. Each is an application of its own.
 *
 * <p>Source: {@code KafkaStreamsFunctionProcessor}.
 */
final class Topologies {
  private final FactCollector facts;
  private final ConfigKeys keys;
  private final Binders binders;
  private final BinderClients clients;
  private boolean found;

  Topologies(ModuleContext module, Binders binders, BinderClients clients) {
    this.facts = module.facts();
    this.keys = module.keys();
    this.binders = binders;
    this.clients = clients;
  }

  void run(FunctionDefinition definition, List<FunctionBean> chain, Interpreter interpreter) {
    FunctionBean first = chain.get(0);
    FunctionBean last = chain.get(chain.size() - 1);
    facts.startExecution(Optional.empty());
    ClientFact application = add(definition.name(), input(definition, 0), first.site(), true);
    FlowFact flow =
        facts
            .flows()
            .add(
                first.site(),
                FlowFacts.origin(
                    Flow.Kind.TOPOLOGY,
                    Framework.SPRING_CLOUD_STREAM.displayName(),
                    first.method()));
    IntStream.range(0, curried(first.signature()).stream().mapToInt(FunctionBean::arity).sum())
        .mapToObj(index -> input(definition, index).topics(first.site(), binders.isComplete()))
        .forEach(topics -> topics.forEach(flow::reads));
    List<StreamsFacts.Output> outputs =
        outputs(definition, last).stream()
            .map(topic -> new StreamsFacts.Output(last.site(), topic))
            .toList();
    outputs.forEach(facts.streams()::addOutput);
    FunctionRoots roots = new FunctionRoots(interpreter);
    roots.run(
        first.method(),
        List.of(),
        (state, engine) -> {
          engine
              .semantics(BoundTopologies.class)
              .forEach(each -> each.bind(flow, application, outputs));
          for (FunctionBean function : chain) {
            AbstractValue code = function.obtain(roots, state, engine);
            for (JavaType signature : curried(function.signature())) {
              if (!state.isCode(code)) {
                flow.noteUnseenWork(function.unseenCode());
              }
              code =
                  engine.run(
                      code,
                      streams(signature),
                      state,
                      function.frame(List.of()),
                      Engine.Timing.IN_PLACE);
            }
          }
          return AbstractValue.opaque();
        });
  }

  private Binding input(FunctionDefinition definition, int index) {
    return binders.streamsBinding(definition.input(index), definition.profiles());
  }

  /** A function of more than two inputs takes one and returns a function of the rest. */
  private static List<JavaType> curried(JavaType signature) {
    return Stream.iterate(
            Optional.of(signature),
            Optional::isPresent,
            outer -> outer.flatMap(FunctionBean::result).filter(FunctionBean::isFunctional))
        .flatMap(Optional::stream)
        .toList();
  }

  private static List<AbstractValue> streams(JavaType signature) {
    return signature.arguments().stream()
        .limit(FunctionBean.arity(signature))
        .map(AbstractValue::ofType)
        .toList();
  }

  /** An array of streams has one binding for each branch. */
  private List<Value> outputs(FunctionDefinition definition, FunctionBean last) {
    List<JavaType> signatures = curried(last.signature());
    Optional<JavaType> result = FunctionBean.result(signatures.get(signatures.size() - 1));
    List<Value> topics = new ArrayList<>();
    for (int index = 0; result.isPresent(); index++) {
      Binding output = binders.streamsBinding(definition.output(index), definition.profiles());
      if (index > 0 && (result.get().arrayDepth() == 0 || output.site().isEmpty())) {
        break;
      }
      topics.addAll(output.topics(last.site(), binders.isComplete()));
    }
    return topics;
  }

  /** Adds the application of a function whose code is not seen. */
  void addUnseen(FunctionDefinition definition) {
    Binding input = input(definition, 0);
    add(definition.name(), input, input.site().orElse(definition.site()), true);
  }

  /** Adds one application for all {@code @StreamListener} topologies, which no definition lists. */
  void addForAnnotatedMethods() {
    if (!found && binders.hasStreamsBinder()) {
      binders
          .firstSite()
          .ifPresent(site ->
              add("", binders.streamsBinding("", binders.environment().views()), site, false));
    }
  }

  private ClientFact add(String function, Binding input, Site site, boolean ownSettings) {
    List<ClientConfig> configs =
        input.views().stream()
            .map(view -> StreamsBinderSettings.of(function, view, binders, keys))
            .map(config -> ownSettings ? config : config.asIncomplete())
            .toList();
    configs.stream()
        .flatMap(config -> config.settings().stream())
        .filter(setting ->
            setting
                .value()
                .text()
                .filter(StreamsBinderSettings.SKIPPING_HANDLER::equals)
                .isPresent())
        .forEach(setting ->
            facts
                .streams()
                .addDroppingHandler(
                    new DroppingHandler(StreamsBinderSettings.SKIPPING_HANDLER, setting.site())));
    found = true;
    return clients.streams(input, configs, site);
  }
}
