package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What Kafka Streams does, each group of classes in a class of its own. */
final class StreamsSemantics implements LibrarySemantics, BoundTopologies {

  private static final Map<String, String> PREFIXES = ApiTables.pairs("streams-prefixes");

  private final StreamsCreation creations;
  private final FactoryBeans factoryBeans;
  private final TopologyCode topologies;
  private final ForeignSends sends;
  private final TopologyFlows flows;
  private final StreamsFacts streams;

  /** The name of the state store whose builder is being configured. */
  private Optional<String> store = Optional.empty();

  /** Creates semantics that tell the facts of {@code module} what they see. */
  StreamsSemantics(ModuleContext module, TopologyFlows flows) {
    FactCollector facts = module.facts();
    ExceptionHandlers handlers = new ExceptionHandlers(facts.streams(), module.project());
    this.factoryBeans = new FactoryBeans(module, handlers);
    this.creations = new StreamsCreation(facts, flows, handlers, factoryBeans);
    this.topologies = new TopologyCode(facts.streams(), flows);
    this.flows = flows;
    this.streams = facts.streams();
    this.sends = new ForeignSends(facts.streams());
  }

  @Override
  public void bind(FlowFact flow, ClientFact application, List<StreamsFacts.Output> outputs) {
    flows.configured(application);
    flows.start(flow, outputs);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return StreamsTypes.isKnown(qualifiedName) || Recoverers.knowsType(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return ExceptionHandlers.isAnswer(typeName)
        ? Optional.of(AbstractValue.known(field, site))
        : Recoverers.key(typeName, field).map(key -> AbstractValue.known(key, site));
  }

  @Override
  public void observe(Invocation invocation) {
    if (invocation.method().equals("withLoggingDisabled")) {
      flows.disablesChangelog(invocation.site());
      store
          .filter(any ->
              invocation.frame().method().stream()
                  .flatMap(it -> it.find(Statement.If.class))
                  .noneMatch(it -> it.site().contains(invocation.site())))
          .ifPresent(name -> streams.addUnloggedStore(invocation.site(), name));
    } else if (invocation.method().equals("getStateStore")) {
      streams.addStoreLookup(invocation.site(), invocation.argumentOrOpaque(0).text().orElse(""));
    } else if (invocation.typeName().endsWith(".Materialized")
        || (invocation.typeName().endsWith(".Stores")
            && !invocation.method().endsWith("Builder"))) {
      store = invocation.argumentOrOpaque(0).text();
    }
    ExceptionHandlers.note(invocation);
    sends.note(invocation);
    creations.noteGuarantee(invocation);
    factoryBeans.observe(invocation);
  }

  /** States the guarantees, now that all applications and their settings are known. */
  void conclude() {
    factoryBeans.apply();
    flows.finish();
  }

  @Override
  public void notFollowed(UnfollowedCall call) {
    flows.notFollowed(call);
  }

  @Override
  public void givenUp(MethodSymbol root) {
    flows.givenUp(root);
  }

  @Override
  public boolean followsSubclassesOf(String qualifiedName) {
    return qualifiedName.equals(StreamsTypes.KAFKA_STREAMS)
        || qualifiedName.equals(StreamsTypes.BUILDER);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();
    if (type.equals(StreamsTypes.STREAMS_CONFIG) && PREFIXES.containsKey(invocation.method())) {
      return Optional.of(prefixed(invocation));
    }
    return creations
        .call(invocation)
        .or(() -> topologies.call(type, invocation))
        .or(() -> ExceptionHandlers.answer(type, invocation));
  }

  private static AbstractValue prefixed(Invocation invocation) {
    AbstractValue prefix =
        AbstractValue.known(PREFIXES.getOrDefault(invocation.method(), ""), invocation.site());
    return Scalars.concatenation(List.of(prefix, invocation.argumentOrOpaque(0)));
  }
}
